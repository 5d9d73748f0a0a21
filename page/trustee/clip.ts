// SPDX-License-Identifier: GPL-3.0-or-later
//
// Decrypts and plays a clip that was encrypted to the person's contact file. The C code (clip.c)
// decrypts it slice by slice. The plaintext is held in Blobs, outside the script's own memory.

import { part, textOf } from "../common/basics";
import { make } from "../common/dom";
import { _ } from "../common/language";
import { ask, askBytes } from "../common/wasm";
import { actions, button } from "../ui/core/controls";
import { progressBar, warning } from "../ui/core/parts";
import {
    mayWriteBlobsToDisk, privateWindowAdvice, privateWindowTitle,
} from "../ui/core/private_window";
import { draw, onLeave, show } from "../ui/core/screen";
import { named } from "../ui/core/text";
import { readBytes } from "./calls";
import { Problem, problemText } from "./problems";
import { offlineQuestion, saveUnreported } from "./saving";
import { paragraph, step, title } from "./screens";

const SLICE = 1 << 21;

/** Returns the plaintext that is ready, and the other results. */
function feed(name: "begin" | "chunk" | "end", bytes: Uint8Array) {
    const result = new Map(askBytes(`page_decrypt_clip_${name}`, new Map([[0, bytes]])));
    const code = result.get("wrong");
    if (code)
        throw new Problem(textOf(code));
    return { plain: new Blob([result.get("plain") ?? ""]),
        text: (key: string) => textOf(result.get(key) ?? new Uint8Array()) };
}

async function decrypt(file: File) {
    let offset = 0;
    show("opening", () => [title("lock", _("Decrypting the file.")), progressBar(offset, file.size),
        paragraph(_("The file is decrypted, and all of it is checked, before anything is shown."))]);
    const pieces = [feed("begin", new TextEncoder().encode(String(file.size))).plain];
    for (; offset < file.size; offset += SLICE) {
        draw();
        pieces.push(feed("chunk", await readBytes(file.slice(offset, offset + SLICE))).plain);
    }
    const { plain, text } = feed("end", new Uint8Array()), clip = new Blob([...pieces, plain]);
    // A browser that has no space for a Blob reports that only when the Blob is read.
    await readBytes(clip.slice(-1)).catch(() => Promise.reject(new Problem("memory")));
    const start = Number(text("only-offset"));
    return text("only-name") === "" ? { clip, name: await nameOf(file, clip) }
        : { clip: clip.slice(start, start + Number(text("only-bytes"))), name: text("only-name") };
}

/** The name of the encrypted file, with an extension that other programs recognise. */
async function nameOf(file: File, clip: Blob) {
    const name = file.name.replace(/(.)\.age$/i, "$1") || "clip";
    const [[, extension]] = ask("page_clip_extension",
        new Map([[0, new TextEncoder().encode(name)], [1, await readBytes(clip.slice(0, 512))]]));
    return name + extension;
}

let isPrivate = !mayWriteBlobsToDisk();

/** Asked before decrypting, because that already fills the Blobs. */
function askPrivateWindow() {
    return step("private-window", (done) => [title("film", privateWindowTitle()),
        privateWindowAdvice(() => {
            isPrivate = true;
            done();
        }),
        button("only-save", _("I only want to save the file"), () => done(), "link")]);
}

export async function openClip(file: File) {
    if (!isPrivate)
        await askPrivateWindow();
    const { clip, name } = await decrypt(file);
    let remark = name.endsWith(".tar") ? "folder" : "";
    const setRemark = (code: string) => {
        remark = code;
        draw();
    };
    const watched = step("watch", (done) => [
        title("film", _("The whole file is intact."), named(name)),
        make("video", { id: "video", controls: true, controlslist: "nodownload", playsinline: true,
            disableremoteplayback: true,
            hidden: !isPrivate || ["folder", "not-shown"].includes(remark),
            onerror: () => setRemark("not-shown"),
            onloadedmetadata: () => setRemark(video.videoWidth > 0 ? "" : "only-heard") }),
        make("p", { id: "remark", role: "status", "data-code": remark },
            remark && problemText(new Problem(remark))),
        warning(_("The saved file is not encrypted. Anyone who takes the computer or the USB stick can open it.")),
        offlineQuestion(),
        actions(button("save", _("Save it"), () => saveUnreported(clip, name)),
            button("on", _("Open another file"), done))]);
    const video = part("video") as HTMLVideoElement;
    if (isPrivate && remark === "")
        video.src = URL.createObjectURL(clip);
    onLeave(() => { // The browser frees the clip once nothing refers to it.
        URL.revokeObjectURL(video.src);
        video.onerror = video.onloadedmetadata = null;
        video.removeAttribute("src");
        video.load();
    });
    await watched;
}
