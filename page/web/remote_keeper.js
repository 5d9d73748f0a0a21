// SPDX-License-Identifier: GPL-3.0-or-later
//
// Adds a keeper on a server to a setup checklist or to a production. `keeper try` reads the address
// and tests the server; remote_keeper_screens.js has the screens. The address and the credentials
// reach each command on its standard input.
"use strict";

/* global _, askServerAddress, askServerFingerprint, askServerKind, askServerLogin, askServerName,
   begin, bytesOf, hear, moment, post, run, showKeeperAdded, showKeeperFilling, trouble, within */
/* exported addRemoteKeeper */
// A NewKeeper belongs to one journey, whose steps never run at the same time.
/* eslint-disable require-atomic-updates */

/**
 * What is known about the new keeper so far. It is only in this journey's memory.
 * @typedef {object} NewKeeper
 * @property {Object<string, string>} fields as typed, by their id
 * @property {Object<string, File | undefined>} keyFiles by their field's id
 * @property {string | Blob} address as pasted, or a file or saved mail with an invitation
 * @property {Told} server the newest successful answer of `keeper try`
 * @property {string} kind as chosen, if the address does not show it
 * @property {string} pin the label with the fingerprint that the user has compared
 * @property {string | Blob} credentials
 * @property {Told} [failed] the answer that the next screen explains
 */

const KEY_FILE_BYTES = 8192; // FILE_READ_MAX in credentials_parse.c

/** @param {string | Blob} text */
function piped(text) {
    return /** @type {any} */ (new Blob([text]));
}

/** @param {NewKeeper} keeper */
function readServerAddress(keeper) {
    const { account = "", folder = "" } = keeper.fields;
    moment();
    return run("read-address", { kind: keeper.kind, account: bytesOf(account),
        path: bytesOf(folder), upload: piped(keeper.address) });
}

/**
 * With a second login for writing, the first one only reads, so that no kit receives it.
 * @param {NewKeeper} keeper
 */
async function credentialLines({ address, fields, keyFiles, server }) {
    if (server.kind === "keep")
        return address;
    const values = { ...fields };
    for (const [id, file] of Object.entries(keyFiles))
        if (file) {
            const bytes = await file.slice(0, KEY_FILE_BYTES).arrayBuffer()
                .catch(() => new ArrayBuffer(0));
            values[id] = btoa(String.fromCharCode(...new Uint8Array(bytes))) || "unreadable";
        }
    const login = (/** @type {string} */ prefix) =>
        ["user", "password", "key", "key-words", "access-key", "secret-key"]
            .filter((name) => values[prefix + name])
            .map((name) => name + "=" + values[prefix + name] + "\n");
    const writing = login("write-").map((line) => "write." + line);
    if (writing.length === 0)
        return login("").join("") || "\n";
    const user = server.kind === "webdav" ? ["user=" + (fields.account || server.account) + "\n"]
        : [];
    return [...user, ...login("").map((line) => "read." + line), ...writing].join("");
}

/**
 * @param {NewKeeper} keeper
 * @param {Told} [key] of a production, whose network proxy is then used
 * @returns {Promise<Told>}
 */
async function testServer(keeper, key) {
    const address = await readServerAddress(keeper);
    if (address.exit !== 0)
        return address;
    keeper.credentials = await within(credentialLines(keeper));
    for (;;) {
        moment(() => _("Testing the server. This can take a minute."));
        const answer = await run(key ? "test-server-with-key" : "test-server",
            { server: bytesOf(address.place + keeper.pin), upload: piped(keeper.credentials) },
            key);
        if (!answer.fingerprint || !await askServerFingerprint(answer))
            return answer;
        keeper.pin = (answer.kind === "sftp" ? ",host-key=" : ",pin=") + answer.fingerprint;
    }
}

/**
 * @param {NewKeeper} keeper
 * @param {Told} [key]
 * @returns {Promise<Told | undefined>} the answer of a successful test; nothing: another address
 */
async function logInToServer(keeper, key) {
    keeper.server = await readServerAddress(keeper);
    if (keeper.server.missing?.includes("kind")) {
        keeper.kind = await askServerKind(keeper.server);
        if (keeper.kind === "")
            return undefined;
        keeper.server = await readServerAddress(keeper);
    }
    if (keeper.server.exit !== 0) {
        keeper.failed = keeper.server;
        return undefined;
    }
    while (await askServerLogin(keeper) !== -1) {
        const answer = await testServer(keeper, key);
        keeper.failed = answer.exit === 0 ? undefined : answer;
        if (answer.exit === 0)
            return answer;
    }
    keeper.failed = undefined;
    return undefined;
}

/**
 * The run continues if the window is closed; the health screen then shows it.
 * @param {Told} job
 * @param {Told} key
 * @returns {Promise<Told>} the production's status and the `kits` to replace, or what failed
 */
async function fillRemoteKeeper(job, key) {
    const begun = await within(begin("add-server", job, key));
    if (!begun.run)
        return begun;
    await within(hear());
    const answer = await showKeeperFilling(begun.run);
    moment();
    await within(post("/forget", begun));
    return answer.exit !== 0 ? answer
        : { ...await run("status", {}, key), exit: 0, kits: answer.kits };
}

/**
 * @param {NewKeeper} keeper
 * @param {Told} tested
 * @param {{setup?: string, key: Told, row?: Told}} into
 * @param {Told[]} others the keepers that exist already
 * @returns {Promise<Told | undefined>} the new checklist or status; nothing: back
 */
async function saveRemoteKeeper(keeper, tested, { setup, key, row }, others) {
    while (await askServerName(keeper, tested, others, row !== undefined) !== -1) {
        const { fields } = keeper;
        const space = setup ? "-" : " "; // as the checklist spells its disks' countries
        const labels = ["country", "operator"].filter((name) => fields[name])
            .map((name) => "," + name + "=" + fields[name].replace(/[\s,]+/g, space)).join("");
        const job = { keeper: bytesOf(fields.keeper), server: bytesOf(tested.place + labels),
            upload: piped(keeper.credentials) };
        moment();
        const answer = await (setup ? run("setup-server", { ...job, setup }, key)
            : fillRemoteKeeper(job, key));
        if (answer.exit === 0)
            return answer;
        keeper.failed = answer;
    }
    keeper.failed = undefined;
    return undefined;
}

/**
 * What a checklist knows of a keeper whose address or credentials it lacks.
 * @param {Told} [row]
 * @returns {Object<string, string>}
 */
function fieldsOfKeeperRow(row) {
    /** @type {string[]} */
    const labels = (row?.labels || "").split(",").filter(Boolean);
    const names = labels.filter((label) => /^(country|operator)=/.test(label));
    const rest = labels.filter((label) => !names.includes(label));
    return { ...Object.fromEntries(names.map((label) => label.split(/=(.*)/))),
        keeper: row?.name || "",
        address: row?.place && !row.place.startsWith("keep:") ? [row.place, ...rest].join() : "" };
}

/**
 * @param {{setup?: string, key: Told, row?: Told, list?: Told, invitation?: Blob}} into with
 *     `setup`, the checklist in that key folder; otherwise the production of `key`
 * @returns {Promise<Told | undefined>} the new checklist or status; nothing: no keeper was added
 */
async function addRemoteKeeper(into) {
    moment();
    const before = into.list || await run("status", {}, into.key);
    if (!before.keepers)
        return trouble(() => _("No keeper was changed"), before).then(() => undefined);
    const others = before.keepers.filter((/** @type {Told} */ one) => one.name !== into.row?.name);
    const known = fieldsOfKeeperRow(into.row);
    let failed, dropped = into.invitation;
    for (;;) {
        const given = dropped || await askServerAddress(known.address, failed);
        if (given === -1)
            return undefined;
        dropped = undefined;
        known.address = typeof given === "string" ? given : "";
        /** @type {NewKeeper} a login is never carried over to another address */
        const keeper = { fields: { ...known }, keyFiles: {}, server: {}, kind: "", pin: "",
            credentials: "", address: given };
        const tested = await logInToServer(keeper, into.setup ? undefined : into.key);
        const after = tested && await saveRemoteKeeper(keeper, tested, into, others);
        if (after) {
            await showKeeperAdded(keeper.fields.keeper, after);
            return after;
        }
        failed = keeper.failed;
    }
}
