export function fileOf(name: string): string;
export function operatorTable(definition: string): string;
