// SPDX-License-Identifier: GPL-3.0-or-later
//
// A short sound when a backup needs the user, who may have left the laptop during a long copy.

import { _ } from "../../common/language";
import { button } from "../core/controls";
import { draw } from "../core/screen";

const TONES_HZ = [660, 880], TONE_S = 0.3, VOLUME = 0.25;

/** The choice outlasts a lock, but not the page, which stores nothing in the browser. */
const chime = { isOn: true, wasWorking: new Set<number>() };

function playChime() {
    const audio = new AudioContext();
    TONES_HZ.forEach((frequency, i) => {
        const tone = new OscillatorNode(audio, { frequency }), volume = new GainNode(audio);
        const start = i * TONE_S, end = start + 2 * TONE_S;
        volume.gain.setValueAtTime(VOLUME, start).exponentialRampToValueAtTime(0.001, end);
        tone.connect(volume).connect(audio.destination);
        tone.start(start);
        tone.stop(end);
        if (i === TONES_HZ.length - 1)
            tone.onended = () => audio.close();
    });
}

/** Sounds once when a run stops working by itself, not for each question that follows. */
export function chimeAfterWork(run: number, state: "working" | "waiting") {
    if (state === "working")
        chime.wasWorking.add(run);
    else if (chime.wasWorking.delete(run) && chime.isOn)
        playChime();
}

export function chimeSwitch() {
    const toggle = () => {
        chime.isOn = !chime.isOn;
        if (chime.isOn)
            playChime();
        draw();
    };
    return button("sound", chime.isOn ? _("Turn the sound off") : _("Turn the sound on"), toggle,
        "link");
}
