#!/usr/bin/env python3
"""Converts a TOML translation of the web UI, which release 1.2.0 read, to Fluent.

    python3 translation_to_fluent.py CUPO_1_2_0 OLD.toml > NEW.ftl

The TOML file is keyed by Spanish texts. The program of release 1.2.0 contains the table that gives
each text's message. Requires Python 3.11.
"""

import re
import sys
import tomllib
from pathlib import Path

TABLE = re.compile(
    rb"# Columns, separated by tabs: text, message id.*\n((?:[^\t\n]+(?:\t[\w-]+)+\n)+)"
)


def literal(text: str) -> str:
    """Quotes the text unless Fluent reads it as it is."""
    if not re.search(r"[{}\r\n]|^\s|\s$", text):
        return text
    escapes = {"\\": "\\\\", '"': '\\"', "\n": "\\u000A", "\r": "\\u000D"}
    return '{ "' + text.translate(str.maketrans(escapes)) + '" }'


def convert(program: Path, translation: Path) -> str:
    table = TABLE.search(program.read_bytes())
    if table is None:
        sys.exit(f"{program} is not the cupo program of release 1.2.0")
    old = tomllib.loads(translation.read_text(encoding="utf-8-sig"))
    texts = old["texts"]

    messages = {"language-tag": literal(old["tag"]), "language-name": literal(old["name"])}
    unused = set(texts)
    for row in table[1].decode().splitlines():
        spanish, message, *variables = row.split("\t")
        # Most pages show a single word with a capital.
        if spanish not in texts and message.startswith("word-"):
            spanish = spanish[0].upper() + spanish[1:]
        if spanish in texts:
            unused.discard(spanish)
            first, *rest = map(literal, texts[spanish].split("{}"))
            pairs = zip(variables, rest, strict=True)
            messages[message] = first + "".join(f"{{ ${name} }}{part}" for name, part in pairs)

    for text in sorted(unused):
        print(f"no message has the text: {text}", file=sys.stderr)
    return "".join(f"{message} = {value}\n" for message, value in messages.items())


if __name__ == "__main__":
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    try:
        sys.stdout.buffer.write(convert(Path(sys.argv[1]), Path(sys.argv[2])).encode())
    except (OSError, KeyError, ValueError) as error:
        sys.exit(f"cannot convert {sys.argv[2]}: {error!r}")
