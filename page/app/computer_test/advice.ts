// SPDX-License-Identifier: GPL-3.0-or-later
//
// Draws the estimates and the advice from the measurements.

import { type Content } from "../../common/dom";
import { _ } from "../../common/language";
import { host } from "../../ui/core/host";
import { say } from "../../ui/core/text";
import { hasSlowCloses } from "../engine/disk_meter";
import { type Measurements, type ProxyTrial } from "./measurements";
import { KEEPERS, MADE_UP_BYTES } from "./throwaway_film";

const CARD_BYTES = 64e9;
/** Such a card at 24 Mbit/s. A clip of a still scene would promise days of footage. */
const FOOTAGE_S_MAX = 6 * 3600;
/** Bytes a second. USB 2 carries at most 40 MB/s. */
const SLOW_CARD = 45e6, SLOW_DISK = 20e6, SLOW_COPY = 6e6;
/** A shorter trial mostly measures the start of the converter. */
const TRIAL_MS_MIN = 8000;

export interface Advice {
    change: "disk" | "reader" | "camera" | "browser" | "computer";
    text: Content;
}

/** The copy waits for the slower of card and disks. Then the card and each disk are read back. */
export function backupSeconds({ storing, restoreSpeed, card }: Measurements) {
    if (!storing || !restoreSpeed)
        return undefined;
    const copy = CARD_BYTES / Math.min(storing.speed, card?.speed ?? Infinity);
    return copy + CARD_BYTES / Math.min(restoreSpeed, card?.speed ?? Infinity) +
        KEEPERS.length * CARD_BYTES / restoreSpeed;
}

export function workingTrial({ card }: Measurements) {
    const trial = card?.proxies?.trial;
    return trial?.works && trial.frames_made > 0 ? trial : undefined;
}

function msForClip({ work_ms: ms, frames, frames_made: made }: ProxyTrial) {
    return ms * Math.max(1, frames / made);
}

export function proxyEstimate(measured: Measurements) {
    const trial = workingTrial(measured);
    if (!trial?.duration_ms)
        return undefined;
    const footage =
        Math.min(FOOTAGE_S_MAX, trial.duration_ms / 1000 * CARD_BYTES / trial.clip_bytes);
    return { footage, seconds: footage * msForClip(trial) / trial.duration_ms };
}

const FAILURES: Record<NonNullable<Measurements["failure"]>, () => Content> = {
    "full": () => _("This disk is full. Test a disk with 500 MB of free space."),
    "unplugged": () => _("The disk was unplugged too early. Check its cable, and test it again."),
    "altered": () => _("The data did not come back whole. Do not use this disk for a film: test another disk and cable."),
    "other": () => _("Safelight could not write to this disk. Test another disk and cable."),
};

function diskAdvice({ failure, storing }: Measurements): Advice | false {
    if (failure || !storing)
        return !!failure && { change: "disk", text: FAILURES[failure]() };
    // The keepers write at the same time, so each has about an equal share of the sums.
    const writeSpeed = 1000 * KEEPERS.length ** 2 * MADE_UP_BYTES / storing.writeMs;
    if (writeSpeed < SLOW_DISK && storing.writeMs > storing.closeMs)
        return { change: "disk", text: _("This disk writes slowly. Use a hard disk or an SSD, with a USB 3 cable and port.") };
    if (hasSlowCloses(storing))
        return { change: "browser", text: _("This browser takes long to finish each file, often because of a virus scanner. Test the other browser, Chrome or Edge. On Windows, you can also back up with safelight.exe.") };
    return storing.speed < SLOW_COPY && { change: "computer",
        text: _("This computer copies slowly. Close other programs, connect the power, and test again.") };
}

function cardAdvice({ card }: Measurements): Advice | false {
    if (card && !card.isReadable)
        return { change: "reader", text: _("The card could not be read. Test again with another reader or card.") };
    return (card?.speed ?? Infinity) < SLOW_CARD && { change: "reader",
        text: _("The card or its reader is slow. Try another reader, cable or port: one of them may be USB 2.") };
}

function proxyAdvice({ card }: Measurements): Advice | false {
    const { shrink, trial } = card?.proxies ?? {};
    if (!trial)
        return false;
    if (!shrink?.available)
        return { change: "browser",
            text: [_("Proxy clips for sending abroad cannot be made here"), ". ",
                host.backup.proxyRemedy()] };
    if (!trial.works && trial.has_camera_proxy)
        return { change: "camera",
            text: _("This computer cannot shrink the camera's proxy clips. In the camera, set the proxy format to H.264.") };
    if (!trial.works || shrink.unsupported)
        return { change: "camera",
            text: _("This computer cannot shrink this camera's clips. Switch on proxy recording in the camera.") };
    const isSlow = trial.work_ms > TRIAL_MS_MIN && msForClip(trial) > trial.duration_ms;
    return isSlow && !trial.has_camera_proxy && { change: "camera",
        text: _("Shrinking these clips takes longer than filming them. Switch on proxy recording in the camera.") };
}

export function adviceFor(measured: Measurements) {
    return [diskAdvice, cardAdvice, proxyAdvice].flatMap((advise) => advise(measured) || []);
}

export function leftOverNote({ leftOver }: Measurements) {
    return leftOver && say(_("The test's folder %s is still on the disk. You may delete it."),
        leftOver);
}
