// SPDX-License-Identifier: GPL-3.0-or-later
//
// Adds a keeper on a server to a setup checklist or to a production. `keeper try` reads the address
// and tests the server; remote_keeper_screens.js has the screens. The address and the credentials
// reach each command on its standard input.

import { _ } from "../../common/language";
import { host } from "../core/host";
import { begin, run } from "../core/jobs";
import { trouble } from "../core/messages";
import { bytesOf } from "../core/paths";
import { poll } from "../core/poll";
import { moment, within } from "../core/screen";
import { type Told } from "../core/told";
import {
    askServerAddress, askServerFingerprint, askServerKind, askServerLogin, askServerName,
    showKeeperAdded, showKeeperFilling,
} from "./remote_keeper_screens";

// A NewKeeper belongs to one journey, whose steps never run at the same time.
/* eslint-disable require-atomic-updates */

/** What is known about the new keeper so far. It is only in this journey's memory. */
export interface NewKeeper {
    /** as typed, by their id */
    fields: Record<string, string>;
    /** by their field's id */
    keyFiles: Record<string, File | undefined>;
    /** as pasted, or a file or saved mail with an invitation */
    address: string | Blob;
    /** the newest successful answer of `keeper try` */
    server: Told;
    /** as chosen, if the address does not show it */
    kind: string;
    /** the label with the fingerprint that the user has compared */
    pin: string;
    credentials: string | Blob;
    /** the answer that the next screen explains */
    failed?: Told;
}

const KEY_FILE_BYTES = 8192; // FILE_READ_MAX in credentials_parse.c

export function piped(text: string | Blob) {
    return new Blob([text]) as any;
}

function readServerAddress(keeper: NewKeeper) {
    const { account = "", folder = "" } = keeper.fields;
    moment();
    return run("read-address", { kind: keeper.kind, account: bytesOf(account),
        path: bytesOf(folder), upload: piped(keeper.address) });
}

/** With a second login for writing, the first one only reads, so that no kit receives it. */
export async function credentialLines({ address, fields, keyFiles, server }: NewKeeper) {
    if (server.kind === "keep")
        return address;
    const values = { ...fields };
    for (const [id, file] of Object.entries(keyFiles))
        if (file) {
            const bytes = await file.slice(0, KEY_FILE_BYTES).arrayBuffer()
                .catch(() => new ArrayBuffer(0));
            values[id] = btoa(String.fromCharCode(...new Uint8Array(bytes))) || "unreadable";
        }
    const login = (prefix: string) =>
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

/** @param key of a production, whose network proxy is then used */
async function testServer(keeper: NewKeeper, key?: Told): Promise<Told> {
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

/** @returns the answer of a successful test; nothing: another address */
async function logInToServer(keeper: NewKeeper, key?: Told): Promise<Told | undefined> {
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
 * @returns the production's status and the `kits` to replace, or what failed
 */
async function fillRemoteKeeper(job: Told, key: Told): Promise<Told> {
    const begun = await within(begin("add-server", job, key));
    if (!begun.run)
        return begun;
    await within(poll());
    const answer = await showKeeperFilling(begun.run);
    moment();
    await within(host.post("/forget", begun));
    return answer.exit !== 0 ? answer
        : { ...await run("status", {}, key), exit: 0, kits: answer.kits };
}

/**
 * @param others the keepers that exist already
 * @returns the new checklist or status; nothing: back
 */
async function saveRemoteKeeper(keeper: NewKeeper, tested: Told, { setup, key, row }: {setup?: string, key: Told, row?: Told}, others: Told[]): Promise<Told | undefined> {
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

/** What a checklist knows of a keeper whose address or credentials it lacks. */
function fieldsOfKeeperRow(row?: Told): Record<string, string> {
    const labels: string[] = (row?.labels || "").split(",").filter(Boolean);
    const names = labels.filter((label) => /^(country|operator)=/.test(label));
    const rest = labels.filter((label) => !names.includes(label));
    return { ...Object.fromEntries(names.map((label) => label.split(/=(.*)/))),
        keeper: row?.name || "",
        address: row?.place && !row.place.startsWith("keep:") ? [row.place, ...rest].join() : "" };
}

/**
 * @param into with
 *     `setup`, the checklist in that key folder; otherwise the production of `key`
 * @returns the new checklist or status; nothing: no keeper was added
 */
export async function addRemoteKeeper(into: {setup?: string, key: Told, row?: Told, list?: Told, invitation?: Blob}): Promise<Told | undefined> {
    moment();
    const before = into.list || await run("status", {}, into.key);
    if (!before.keepers)
        return trouble(() => _("No keeper was changed"), before).then(() => undefined);
    const others = before.keepers.filter((one: Told) => one.name !== into.row?.name);
    const known = fieldsOfKeeperRow(into.row);
    let failed, dropped = into.invitation;
    for (;;) {
        const given = dropped || await askServerAddress(known.address, failed);
        if (given === -1)
            return undefined;
        dropped = undefined;
        known.address = typeof given === "string" ? given : "";
        /** a login is never carried over to another address */
        const keeper: NewKeeper = { fields: { ...known }, keyFiles: {}, server: {}, kind: "", pin: "",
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
