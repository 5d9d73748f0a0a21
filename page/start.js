// SPDX-License-Identifier: GPL-3.0-or-later
//
// Starts a page's C code once in each form (WebAssembly and JavaScript), as wasm.ts does in a
// browser, because a compiler can silently produce a form that never starts. make.py runs this on
// each page that it builds.
//
// usage: node start.js PAGE.html CALL LOADER.js
//
// CALL is a function of the C code that always returns a result. LOADER.js is the bundle of
// common/wasm.ts.
"use strict";

/* eslint-env node */

const fs = require("fs"), vm = require("vm");

const LOADER = fs.readFileSync(process.argv[4], "utf-8");

/**
 * What stands in a part of the page.
 * @param {string} page
 * @param {string} id
 */
function partOf(page, id) {
    const found = new RegExp(`<script[^>]* id="${id}">([^]*?)</script>`).exec(page);
    return found === null ? null : { textContent: found[1] };
}

/** Runs in the page's place: what the C tells, after all that it wants from outside was there. */
const TRIED = `(async (call, wasm) => {
    const { ask, outside, start } = loader, part = document.getElementById;
    if (wasm) {
        const form = new WebAssembly.Module(Uint8Array.from(atob(part("wasm").textContent),
            (c) => c.charCodeAt(0)));
        const lacking = WebAssembly.Module.imports(form).map((one) => [one.module, one.name])
            .filter(([module, name]) => !(outside[module] || {})[name]);
        if (lacking.length > 0)
            throw new Error("no source has " + lacking.map((one) => one.join(".")).join(", "));
    }
    await start();
    return ask(call, new Map([[0, new Uint8Array([63])]])).length;
})`;

/**
 * @param {string} page
 * @param {string} call
 * @param {boolean} wasm
 */
async function tryForm(page, call, wasm) {
    const [, compiled] = /<script>([^]*?)<\/script>/.exec(page) || [];
    const place = vm.createContext({
        TextDecoder, TextEncoder, Uint8Array, atob, crypto: require("crypto").webcrypto,
        document: { getElementById: (/** @type {string} */ id) => partOf(page, id) },
        navigator: { languages: ["en"] },
    });
    // A browser takes the other form where one does not start, and nobody would know.
    vm.runInContext(wasm ? "" : "delete globalThis.WebAssembly", place);
    vm.runInContext(wasm ? "" : compiled, place);
    vm.runInContext(LOADER, place);
    if (!(await vm.runInContext(TRIED, place)(call, wasm) > 0))
        throw new Error(call + "() told nothing");
}

/**
 * @param {string} name of the page
 * @param {string} call
 */
async function main(name, call) {
    const page = fs.readFileSync(name, "utf-8"), broken = [];
    for (const form of ["WebAssembly", "JavaScript"])
        await tryForm(page, call, form === "WebAssembly").catch((why) =>
            broken.push(`${name} does not start as ${form}: ${why}`));
    if (broken.length > 0)
        throw broken.join("\n");
}

main(process.argv[2], process.argv[3]).catch((why) => {
    console.error(why);
    process.exit(1);
});
