// SPDX-License-Identifier: GPL-3.0-or-later
//
// A path can hold any bytes, so the screens keep it as a string with one character for each byte.

import { textOf } from "../../common/basics";
import { world } from "./world";

export function bytesOf(text: string) {
    return String.fromCharCode(...new TextEncoder().encode(text));
}

/** Reads a path or name from JSON, where it is text in `key`, or Base64 in `key` + "64". */
export function pathOf(object: object, key: string): string {
    const encoded: unknown = Reflect.get(object, key + "64");
    return typeof encoded === "string" ? atob(encoded) : bytesOf(Reflect.get(object, key) || "");
}

/** A path as the user's system writes it. On Windows, the jobs write E:\x as /media/E/x. */
export function systemPath(path: string) {
    const [, letter, rest] = path.match(/^\/media\/([A-Z])(?:$|\/)(.*)/) || [];
    return letter && world.drives.length > 0 ? letter + ":\\" + rest.split("/").join("\\") : path;
}

/** The last part of a path, or a drive's letter and label, for people. */
export function nameOf(path: string) {
    const drive = systemPath(path).match(/^([A-Z]:)\\$/)?.[1];
    if (drive)
        return world.drives.find((name) => name.startsWith(drive)) || drive;
    return textOf(Uint8Array.from(path.slice(path.lastIndexOf("/") + 1), (c) => c.charCodeAt(0)));
}
