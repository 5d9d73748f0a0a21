# SPDX-License-Identifier: GPL-3.0-or-later
# Checks of a command's JSON (docs/schema/), which hold however its messages are worded.
# shellcheck shell=sh

with_json() { # CODE COMMAND...: it exits with CODE. Its result is in .json, its messages in .heard
    json_exit=$1 && shift
    "$@" --json --progress=json >.json 2>.heard </dev/null
    json_got=$?
    keep_result "$* --json" "$(cat .json)"
    is $json_got "$json_exit" || ! cat .heard .json
}

# EXPRESSION is in Python, about the last with_json. A missing key is an error. It can use:
#   j          the result, as in j.health.level
#   messages   the message lines on standard error
#   said(KIND, TEXT..., KEY=VALUE...)   a message or a cause, in either place, has this kind and
#              these values, and contains each TEXT: a name or number that is not among its values
result_has() { # EXPRESSION
    python3 -S -c 'import json, sys, types
objects = []
def keep(fields):
    objects.append(fields)
    return types.SimpleNamespace(**fields)
def said(kind, *texts, **values):
    return any(m.get("kind") == kind and all(text in m["text"] for text in texts) and
               values.items() <= vars(m["values"]).items() for m in objects if "text" in m)
j = json.load(open(".json", "rb"), object_hook=keep)
messages = [json.loads(line, object_hook=keep) for line in open(".heard", "rb")
            if line.startswith(b"{\"say\"")]
sys.exit(not eval(f"({sys.argv[1]})"))' "$1" || { echo "not true: $1" && ! cat .heard .json; }
}

yields() { # CODE EXPRESSION COMMAND...
    json_exit=$1 json_test=$2 && shift 2
    with_json "$json_exit" "$@" && result_has "$json_test"
}

# This starts no Python and needs only --progress=json, so the verdict can still be read as text.
heard_kind() { # KIND [TEXT]: a message in .heard has this kind, and contains TEXT
    grep -F "\"kind\":\"$1\"" .heard | grep -qF -- "${2:-}" ||
        { echo "no message of the kind: $*" && ! cat .heard; }
}
