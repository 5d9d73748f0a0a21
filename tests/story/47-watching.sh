#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: whoever watches an offload sees how far card and keepers are, at a terminal of
# any size and afterwards without a trace; whoever interrupts it is told what is kept, whoever asks
# gets a line; several cards queue, each with its own verdict, and none is mistaken for another;
# the verdict is repeated later, and becomes safe once the keepers that were away have proved.
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
command -v python3 >/dev/null || no_story "no python3 on this machine"

that "the_story__has_a_production" found 5 3
clip card/A001C001.MXF 200
clip small/B001C001.MXF 1
clip other/C001C001.MXF 2
mkdir long short && truncate -s 1G long/D001C001.MXF # nobody waits for its end
clip short/E001C001.MXF 13

# --- at a terminal
watched() { # ROWS COLUMNS NEW-ROWS NEW-COLUMNS CARD ROLL
    python3 "$SL_SOURCE/tests/story/terminal.py" "$1" "$2" "$3" "$4" \
        "$SAFELIGHT" --home "$work/abroad" offload "$5" --to camera --roll "$6" >.watched
}
seen() { # TEXT...: stood on the first panel
    for text in "$@"; do
        grep -qF -- "first: $text" .watched || { echo "not seen: $text"; cat .watched; return 1; }
    done
}
left() { grep -qF -- "left: $1" .watched || { cat .watched; return 1; }; }
nothing_left() { # of any panel: no stage, no bar
    ! grep "^left:" .watched | grep -e "  checked " -e "  stored  " -e "\[[#.-]"
}
that "terminal__is_watched_while_it_shrinks" watched 24 80 12 44 card T1
last() { is "$(tail -n 1 "$1")" "$2"; }
that "terminal__says_how_many_keepers_have_it" grep "^left: T1: .*, verified at 5" .watched
that "terminal__says_what_one_raid_takes" left "1 card from this key. A raid here"
that "terminal__ends_with_the_order" left "safe to format: T1, if 5 disks are what you"
that "terminal__shows_stages_files_and_each_keeper" seen "  files " "  read  " "  checked  " \
    "  stored  " "  k1 " "  k2 " "  k3 " "  k4 " "  k5 "
that "terminal__answers_a_signal_between_panels" left "safelight: offload T1"
that "terminal__has_nothing_left_on_it" nothing_left
that "terminal__is_watched_while_it_grows" watched 9 40 30 120 short T2
that "terminal__has_nothing_left_on_the_larger_one" nothing_left

# --- at one that can only add lines; what is wrong stands there too, and once
dumb() { # CODE CARD ROLL
    python3 "$SL_SOURCE/tests/story/terminal.py" dumb \
        "$SAFELIGHT" --home "$work/abroad" offload "$2" --to camera --roll "$3" >.watched
    is $? "$1"
}
calm() { # neither escape codes nor carriage returns, and few lines of progress
    ! grep "$(printf '[\033\r]')" .watched &&
        [ "$(grep -c "^safelight: offload " .watched)" -le 3 ]
}
once() { # the order, and nothing behind it
    is "$(grep -c "do not format" .watched)" 1 && last .watched "do not format: D2"
}
mv keepers/5 keepers/five
that "dumb_terminal__is_watched_with_a_keeper_away" dumb 0 card D1
that "dumb_terminal__stays_calm" calm
mv keepers/4 keepers/four
that "dumb_terminal__is_told_what_is_not_safe" dumb 7 small D2
that "dumb_terminal__is_told_who_is_away" grep -q "^safelight: keeper 'k5'" .watched
that "dumb_terminal__is_told_once" once
that "dumb_terminal__stays_calm_then" calm
apart() { # whoever takes results, and whoever reads a log of errors
    leaves 7 "$SAFELIGHT" --home "$work/abroad" offload small --to camera --roll D3 &&
        is "$(grep -c "do not format" .heard)" 2 && last .heard "do not format: D3"
}
that "verdict__goes_to_results_and_to_errors_elsewhere" apart
whole_words() { # on a narrow one: nothing stands there that is no word elsewhere
    leaves 7 abroad check D2
    python3 "$SL_SOURCE/tests/story/terminal.py" 90 60 90 60 \
        "$SAFELIGHT" --home "$work/abroad" check D2 >.watched
    tr -s " " "\n" <.heard | sort -u >.words
    sed "s/^left: //; s/  \[!!\]$//" .watched | tr -s " " "\n" | sort -u |
        comm -13 .words - >.broken
    cat .broken
    left "do not format: camera/D2" && [ ! -s .broken ]
}
that "terminal__breaks_no_word" whole_words
mv keepers/four keepers/4
mv keepers/five keepers/5
that "send__gives_both_what_waited" leaves 0 abroad send

# --- signals, with standard error in a file. Asked and stopped as soon as something was counted.
counted() { # FILE: until it says that a part of the card has left
    for _ in $(seq 2400); do
        grep -q '"task":"offload","done_bytes":[1-9]' "$1" 2>/dev/null && return 0
        sleep 0.05
    done
    echo "nothing is counted in $1"
    return 1
}
stopped() {
    "$SAFELIGHT" --home "$work/abroad" --progress json offload long small --to camera \
        --roll S1 --roll S2 >.out 2>.err </dev/null &
    child=$!
    counted .err && kill -USR1 $child && kill -INT $child
    wait $child
    is $? 130
}
that "offload__leaves_with_130_when_it_is_interrupted" stopped
that "offload__says_what_is_kept_and_how_to_go_on" \
    sh -c 'grep -q "has been saved yet\|is saved at" .err &&
        grep -q "run the same offload again" .err'
that "queue__says_that_the_next_card_was_not_begun" grep -q "'small' was not started" .err
that "queue__calls_no_interrupted_card_safe" \
    sh -c '! grep -q "safe to format" .out'
that "queue__ends_with_the_order_when_it_is_interrupted" last .out "do not format: S1, S2"
stopped_at_once() { # by a second signal, or by the first where that was faster
    rm .heard
    "$SAFELIGHT" --home "$work/abroad" offload long --to camera --roll S3 >.heard 2>&1 </dev/null &
    child=$!
    until [ -s .heard ]; do kill -0 $child || return 1; done
    kill -INT $child && sleep 0.1 && kill -INT $child 2>/dev/null
    wait $child
    is $? 130 && last .heard "do not format: S3"
}
that "offload__ends_with_the_order_when_it_is_stopped_at_once" stopped_at_once
that "progress__is_nothing_but_json_lines" python3 -c 'import json
for line in open(".err"):
    json.loads(line)'
age-keygen -o ana.key 2>/dev/null
ana=$(age-keygen -y ana.key)
asked() { # a plain line in a file, for who asks
    mkfifo pipe
    "$SAFELIGHT" encrypt -r "$ana" -o sealed pipe 2>.err &
    child=$!
    exec 9>pipe
    head -c 3000000 /dev/zero >&9
    kill -USR1 $child
    exec 9>&-
    wait $child && grep -q "^safelight: " .err
}
that "signal__asks_any_verb_and_harms_none" asked

# --- a queue
queue() { abroad offload "$@" --to camera; }
that "queue__wants_a_name_for_each_card" leaves 2 queue card small --roll Q1
that "queue__refuses_a_name_that_stands_twice" leaves 2 queue card small --roll Q1 --roll Q1
ln -s small again
that "queue__refuses_a_card_that_stands_twice" leaves 2 queue small again --roll Q1 --roll Q2
that "queue__goes_on_behind_a_card_that_fails" \
    leaves 3 queue small nowhere other --roll Q1 --roll Q2 --roll Q3
that "queue__sums_up_what_is_safe" heard "safe to format: Q1 (card 'small')"
that "queue__sums_up_what_is_not" heard "do not format: Q2 (card 'nowhere')"
that "queue__sums_up_what_came_after" heard "safe to format: Q3 (card 'other')"
that "queue__ends_with_one_order_for_all" \
    last .heard "do not format: Q2 is not safe (cards: Q1, Q2, Q3)"
that "queue__of_safe_cards_is_safe" leaves 0 queue small other --roll R1 --roll R2
that "queue__ends_with_all_their_names" \
    last .heard "safe to format: R1, R2, if 5 disks are what you said"
ends() { # CODE LAST-LINE VERB...: also where nothing was judged, or went wrong
    want=$1 line=$2
    shift 2
    leaves "$want" abroad "$@" && last .heard "$line"
}
nothing="do not format: no card was checked"
that "offload__with_wrong_words_ends_with_the_order" ends 2 "$nothing" offload small
that "offload__of_no_card_ends_with_the_order" \
    ends 3 "do not format: N1" offload nowhere --to camera --roll N1
that "offload__that_only_looks_ends_with_the_order" \
    ends 0 "do not format: N1" offload small --to camera --roll N1 --dry-run
that "check__of_no_roll_ends_with_the_order" ends 3 "do not format: N1" check N1
of_all() { abroad check >.heard 2>&1; tail -n 1 .heard | grep " format: .*camera/Q1, camera/Q3"; }
that "check__of_all_ends_with_the_order" of_all
that "status__ends_with_the_order" \
    ends 0 "safe to format: camera/Q1, if 5 disks are what you said" status Q1
that "report__ends_with_the_order" \
    ends 0 "safe to format: Q1, if 5 disks are what you said" report Q1
that "send__judges_no_card" eval 'leaves 0 abroad send && ! grep "safe to format" .heard'
full() { # no room for what is said: then it is not safe either
    "$SAFELIGHT" --home "$work/abroad" status Q1 >/dev/full 2>.heard
    is $? 1 && last .heard "do not format: camera/Q1"
}
that "status__that_cannot_say_it_is_not_safe" full
json() {
    queue small other --roll J1 --roll J2 --json >.two 2>.err &&
        queue small --roll J3 --json >.one && python3 -c 'import json
queue, one = json.load(open(".two")), json.load(open(".one"))
two = queue["cards"]
assert set(one.pop("rotation")) == set(queue["rotation"])  # It is about all cards.
assert [(c["roll"], c["safe"], c["exit"]) for c in two] == [("J1", True, 0), ("J2", True, 0)], two
assert one["safe"] and "cards" not in one and set(one) - {"verb"} <= set(two[0]), one'
}
that "queue__has_a_verdict_for_each_card_in_json_and_one_card_is_as_ever" json

# --- the verdict, later
that "status__repeats_it" leaves 0 abroad status camera/Q1
that "status__repeats_its_margin" \
    heard "survives the loss of any 2 of the 5 verified keepers"
that "status__knows_no_such_roll" leaves 3 abroad status camera/Q9
mv keepers/1 keepers/one
mv keepers/2 keepers/two
that "offload__with_two_away_is_not_safe" leaves 7 queue small --roll L1
mv keepers/one keepers/1
that "status__is_not_safe_with_three_of_five" leaves 7 abroad status L1
that "send__gives_the_fourth_what_waited" leaves 0 abroad send
that "status__is_safe_once_the_fourth_of_five_has_proved" leaves 0 abroad status L1
that "status__says_what_that_leaves" heard "any 1 of the 4 verified keepers"
mv keepers/two keepers/2
that "send__empties_the_spool" leaves 0 abroad send
that "status__is_safe_when_the_spool_has_emptied" leaves 0 abroad status L1

for shard in $(find keepers/3 keepers/4 -type f -size +1M); do mv "$shard" "$shard.gone"; done
that "check__finds_what_two_keepers_have_lost" leaves 7 abroad check L1
that "status__believes_the_check_and_no_older_proof" leaves 7 abroad status L1
for shard in $(find keepers/3 keepers/4 -name '*.gone'); do mv "$shard" "${shard%.gone}"; done
that "status__waits_for_another_check" leaves 7 abroad status L1
that "check__finds_it_again" leaves 0 abroad check L1
that "status__repeats_that" leaves 0 abroad status L1

that "offload__by_a_machine_that_only_writes" offload small K1
that "status__takes_that_machines_word_and_says_so" leaves 0 abroad status K1
that "status__names_whose_word_it_is" heard "machine that offloaded the card reported"
that "status__there_speaks_no_verdict" leaves 7 on_set status K1
that "status__there_says_who_can" heard "ask a member to run: safelight check"
the_end
