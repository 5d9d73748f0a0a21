# SPDX-License-Identifier: GPL-3.0-or-later
"""Imitates Chromium's folder dialogs and permission prompts, and counts them.

A headless Chromium cannot show them, and DevTools cannot grant a folder. So the profile allows all
writing, and SCRIPT takes that permission away again, in the page and in its workers. As in
Chromium, a permission belongs to a path, includes everything below it, and ends with the page.
"""
import json

# Runs in the page and in each worker. `writable` has the folders that the user has allowed.
GUARD = """(writable) => {
    const Folder = FileSystemDirectoryHandle.prototype, File = FileSystemFileHandle.prototype;
    const Handle = FileSystemHandle.prototype, {resolve} = Folder;
    const allowed = new WeakSet();  // This cache saves a call to the browser for most writes.
    const isIn = async (folders, handle) =>
        (await Promise.all(folders.map((one) => resolve.call(one, handle)))).some(Boolean);
    const mayWrite = async (handle) =>
        allowed.has(handle) || await isIn(writable, handle) && Boolean(allowed.add(handle));
    const guard = (prototype, name, changed) => {
        const real = prototype[name];
        if (real) prototype[name] = async function (...args) {
            for (const handle of changed(this, ...args))
                if (!allowed.has(handle) && !await mayWrite(handle))
                    throw new DOMException(`No permission to write to ${handle.name}.`,
                        "NotAllowedError");
            const result = await real.apply(this, args);
            if (result instanceof FileSystemHandle && allowed.has(this))
                allowed.add(result);
            return result;
        };
    };
    for (const name of ["getFileHandle", "getDirectoryHandle"])
        guard(Folder, name, (folder, _, how) => how?.create ? [folder] : []);
    guard(Folder, "removeEntry", (folder) => [folder]);
    guard(Handle, "remove", (handle) => [handle]);
    guard(File, "createWritable", (file) => [file]);
    guard(File, "move", (file, to) => to instanceof FileSystemHandle ? [file, to] : [file]);
    Handle.queryPermission = Handle.requestPermission = async function (how) {
        return how?.mode !== "readwrite" || await mayWrite(this) ? "granted" : "prompt";
    };
    return {isIn, mayWrite};
}"""

IN_WORKER = f""""use strict"; {{
    const writable = [];
    ({GUARD})(writable);
    addEventListener("message", (event) => {{
        if (!event.data?.testWritable)
            return;
        event.stopImmediatePropagation();
        writable.push(...event.data.testWritable);
    }});
}}
"""

IN_PAGE = """(guard, inWorker) => {
    const readable = [], writable = [], workers = new Set(), {isIn, mayWrite} = guard(writable);
    const {postMessage} = Worker.prototype, {createObjectURL} = URL;
    const state = window.testPermissions = {dialogs: 0, prompts: 0, refusals: 0, chosen: undefined,
        allow(folder) {
            writable.push(folder);
            workers.forEach((worker) => postMessage.call(worker, {testWritable: [folder]}));
        }};

    URL.createObjectURL = (blob) => createObjectURL(
        blob.type === "text/javascript" ? new Blob([inWorker, blob], {type: blob.type}) : blob);
    window.Worker = class extends Worker {
        constructor(...args) {
            super(...args);
            workers.add(this);
            postMessage.call(this, {testWritable: writable});
        }
        // A kit must not remember the languages in which a test has checked a screen.
        postMessage(message, moved) {
            if (!(window.testTriesLanguages && message.name === "screens.json"))
                super.postMessage(message, moved);
        }
        terminate() {
            workers.delete(this);
            super.terminate();
        }
    };

    // A gesture lasts five seconds, in which a test does much. So each opens only one dialog.
    let hasGesture = false;
    for (const type of ["click", "keydown"])
        addEventListener(type, (event) => { hasGesture ||= event.isTrusted; }, true);
    const useGesture = () => {
        if (!hasGesture || !navigator.userActivation.isActive)
            throw new DOMException("User activation is required.", "SecurityError");
        hasGesture = false;
    };
    const prompt = (folder, writes) => {
        state.prompts++;
        if (state.refusals > 0)
            return state.refusals--, false;
        writes ? state.allow(folder) : readable.push(folder);
        return true;
    };

    FileSystemHandle.prototype.requestPermission = async function (how) {
        if (how?.mode !== "readwrite" || await mayWrite(this))
            return "granted";
        useGesture();
        return prompt(this, true) ? "granted" : "denied";
    };
    window.showDirectoryPicker = async (how) => {
        useGesture();
        state.dialogs++;
        const folder = state.chosen, writes = how?.mode === "readwrite";
        if (folder && (await mayWrite(folder) || !writes && await isIn(readable, folder) ||
            prompt(folder, writes)))
            return folder;
        throw new DOMException("The user aborted a request.", "AbortError");
    };
    // A list of files has a dialog too, and then the prompt "Upload ... files to this site?".
    addEventListener("click", (event) => {
        if (!event.target.webkitdirectory)
            return;
        event.preventDefault();
        useGesture();
        state.dialogs++;
    }, true);
    addEventListener("change", (event) => event.target.webkitdirectory && state.prompts++, true);
}"""

SCRIPT = f"({IN_PAGE})({GUARD}, {json.dumps(IN_WORKER)})"
