// SPDX-License-Identifier: GPL-3.0-or-later
//
// Decrypts and plays a clip that was encrypted to the person's contact file, in safelight.html. The
// C code (clip.c) decrypts it slice by slice. The plaintext is held in Blobs, outside the script's
// own memory.

import { part, textOf } from "../common/basics";
import { save } from "../common/hand_on";
import { askBytes } from "../common/wasm";
import { field, unlocked } from "./journeys";
import { complain, journeys, press, run, show, unlessWrong } from "./screens";

const SLICE = 1 << 21;

/** What clips begin with, and how their names end. */
const KINDS: [RegExp, string][] = [
    [/^....ftypqt/s, ".mov"], [/^....ftyp/s, ".mp4"], [/^.E\xdf\xa3.*webm/s, ".webm"],
    [/^.E\xdf\xa3/s, ".mkv"], [/^RIFF....WAVE/s, ".wav"], [/^..\+4/s, ".mxf"],
    [/^.{257}ustar/s, ".tar"],
];

/** The clip's address in this window. */
let showing = "";

/** Nothing holds the clip after this, so that the browser gives its memory back. */
function stopShowing() {
    const video = part("video") as HTMLVideoElement;
    video.onerror = part("save-clip").onclick = part("another-clip").onclick = null;
    video.removeAttribute("src");
    video.load();
    URL.revokeObjectURL(showing);
}

/** Who went back to the beginning meanwhile hears no more of it. */
async function unlessLeft<T>(what: Promise<T>): Promise<T> {
    const mine = run, value = await what;
    return mine === run ? value : new Promise(() => {});
}

/** Give the C some bytes. What is wrong; else the clip goes on with what came out. */
function step(call: string, bytes: Uint8Array, clip: Blob[]) {
    const told = new Map(askBytes(call, new Map([[0, bytes]])));
    clip.push(new Blob([told.get("plain") || ""]));
    return textOf(told.get("wrong") || new Uint8Array());
}

/** The clip in a sealed file, or what is wrong with it. */
async function openSealed(file: File): Promise<Blob | string> {
    const bar = part("opened") as HTMLProgressElement;
    const clip: Blob[] = [];
    let wrong = step("page_decrypt_clip_begin", new TextEncoder().encode(String(file.size)), clip);
    if (file.size === 0) // so is one that went away
        return "unreadable";
    for (let at = 0; wrong === "" && at < file.size; at += SLICE) {
        bar.value = at / file.size;
        const sealed = await unlessLeft(file.slice(at, at + SLICE).arrayBuffer().catch(() => null));
        wrong = sealed === null ? "unreadable"
            : step("page_decrypt_clip_chunk", new Uint8Array(sealed), clip);
    }
    wrong = wrong || step("page_decrypt_clip_end", new Uint8Array(), clip);
    const whole = new Blob(clip);
    // Where a browser has no room for it, it says so when it is read.
    return wrong || whole.slice(-1).arrayBuffer().then(() => whole, () => "memory");
}

/**
 * The clip's own name: that of its file, and an ending by which programs know it.
 * @param sealed the name of the sealed file
 */
async function nameOf(sealed: string, clip: Blob) {
    const name = sealed.replace(/(.)\.age$/i, "$1");
    const begins = new TextDecoder("latin1").decode(await clip.slice(0, 512).arrayBuffer());
    const kind = KINDS.find(([how]) => how.test(begins));
    if (kind === undefined || name.endsWith(kind[1]))
        return name;
    // A folder is unpacked by its ending alone.
    return /.\./.test(name) && kind[1] !== ".tar" ? name : name + kind[1];
}

/** Show the clip, or say that it is a folder, until another one is wanted. */
async function watch(clip: Blob, name: string) {
    const video = part("video") as HTMLVideoElement;
    const folder = name.endsWith(".tar");
    show("watch");
    video.hidden = folder;
    complain(folder ? "folder" : "");
    video.onerror = () => {
        video.hidden = true;
        complain("not-shown");
    };
    video.onloadedmetadata = () => complain(video.videoWidth > 0 ? "" : "only-heard");
    if (!folder)
        video.src = showing = URL.createObjectURL(clip);
    part("save-clip").onclick = () => save(clip, name);
    await press("another-clip");
    stopShowing();
}

/** What is wrong with a file, or "" once its clip was seen. */
async function openAndWatch(file: File) {
    show("opening");
    const clip = await unlessLeft(openSealed(file).catch(() => "failed"));
    if (typeof clip === "string")
        return clip;
    await watch(clip, await unlessLeft(nameOf(file.name, clip)));
    return "";
}

journeys.set("clip", async () => {
    const input = field("clip-file");
    await unlocked(false);
    for (let wrong = "";;) {
        show("clip");
        complain(wrong);
        input.value = ""; // the same file may be chosen again
        await unlessWrong(async () => new Map());
        wrong = await openAndWatch((input.files as FileList)[0]);
    }
});

part("again").addEventListener("click", stopShowing);
