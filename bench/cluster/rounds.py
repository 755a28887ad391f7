"""Shared by the benchmarks of speed: builds starters, lets the subjects take turns, and prints their medians.

It reads the variables MILVUSC_LIVE_MILVUS and MILVUSC_LIVE_PREPARE of test/live/README.md.
"""
import argparse
import os
import re
import signal
import subprocess
import sys
from pathlib import Path
from statistics import median
from typing import Callable, Sequence, TypeVar

MILVUSC = Path(__file__).resolve().parents[2] / "dist/milvusc.js"
Figures = dict[str, float]
Subject = TypeVar("Subject")


def create_parser(description: str) -> argparse.ArgumentParser:
    parser = argparse.ArgumentParser(description=description, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--runs", type=int, default=5, help="the number of rounds")
    return parser


def run(*words: object, folder: Path | None = None) -> str:
    """Returns the output of a command, or raises an error with its messages."""
    process = subprocess.run([str(word) for word in words], cwd=folder, capture_output=True, text=True)
    if process.returncode != 0:
        raise RuntimeError(f"{' '.join(process.args)} failed:\n{process.stderr}")
    return process.stdout


def build_starter(
    folder: Path, init: Sequence[str] = (), edits: dict[str, str] | None = None, milvusc: Path = MILVUSC
) -> None:
    """Runs `init` and `build` in a new folder. `edits` has a replacement for each pattern in the program."""
    folder.mkdir(parents=True)
    run("node", milvusc.resolve(), "init", *init, folder=folder)

    version = os.environ.get("MILVUSC_LIVE_MILVUS")
    replacements = {r"^  milvus \S+": f"  milvus {version}"} if version else {}
    program = folder / "cluster.mvs"
    for pattern, replacement in (replacements | (edits or {})).items():
        text, matches = re.subn(pattern, replacement, program.read_text(), flags=re.MULTILINE)
        if matches == 0:
            raise RuntimeError(f"the starter has no {pattern}")
        program.write_text(text)

    run("node", milvusc.resolve(), "build", folder=folder)


def prepare_images(variable: str, file: Path) -> None:
    run("sh", "-c", f'{os.environ.get(variable, ":")} "$0"', file)


def compare(subjects: dict[str, Subject], measure: Callable[[Subject], Figures], runs: int) -> dict[str, Figures]:
    """Returns and prints the medians of each subject, with their ratios to the first. Each round goes to stderr."""
    # So that `timeout` also removes the cluster.
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    print(f"{os.cpu_count()} cores, load {os.getloadavg()[0]:.1f}, medians of {runs} rounds", flush=True)

    rounds: dict[str, list[Figures]] = {name: [] for name in subjects}
    for number in range(runs):
        for name in reversed(subjects) if number % 2 else subjects:
            figures = measure(subjects[name])
            rounds[name].append(figures)
            print(f"{name}:", "; ".join(f"{title} {value:.2f}" for title, value in figures.items()), file=sys.stderr)

    medians = {
        name: {title: median(figures[title] for figures in results) for title in results[0]}
        for name, results in rounds.items()
    }
    print_table(medians)
    return medians


def print_table(medians: dict[str, Figures]) -> None:
    baseline, *others = medians.values()
    print("| |", " | ".join(medians), "|")
    print("|---|" + "--:|" * len(medians))
    for title, base in baseline.items():
        cells = [f"{other[title]:.1f}" + (f" ({other[title] / base:.2f})" if base else "") for other in others]
        print("|", " | ".join([title, f"{base:.1f}", *cells]), "|")
