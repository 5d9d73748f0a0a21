// SPDX-License-Identifier: GPL-3.0-or-later
//
// Signs a text for the film-makers in safelight.html. The page cannot read the journal, so it asks
// the user for what the journal would show, and says what it cannot check.

import { part } from "../common/basics";
import { save } from "../common/hand_on";
import { _, day, digits } from "../common/language";
import { field, unlocked } from "./journeys";
import {
    attempt, bdi, choose, FILE_MAX, given, journeys, plainDigits, put, said, show, unlessWrong,
} from "./screens";

const TRUSTEES_MAX = 16;

/** Whether the text waits for nothing, or for as long as its author has been silent. */
async function silentEnough() {
    show("silence");
    if (!await choose())
        return;
    show("silent-for");
    await unlessWrong(async () => {
        const [wait, silent] = ["wait-days", "silent-days"].map((id) =>
            plainDigits(field(id).value).trim());
        if (![wait, silent].every((days) => /^[0-9]{1,4}$/.test(days)))
            return new Map([["wrong", "no-days"]]);
        return new Map(Number(silent) < Number(wait) ? [["wrong", "too-early"]] : []);
    });
}

/** A list of names is signed only for a letter that the trustees have signed. */
async function checkLetterOfList() {
    show("list-letter");
    await unlessWrong(async () => attempt("page_list_letter", await given()));
    show("list-signatures");
    await unlessWrong(async () => {
        const files = Array.from(field("signature-files").files || []).slice(0, TRUSTEES_MAX);
        const contents = await Promise.all(files.map(async (file) =>
            new Uint8Array(await new Response(file.slice(0, FILE_MAX)).arrayBuffer())));
        return attempt("page_list_letter_signed", ...contents);
    });
}

/** Which film it is about, before its hashes. */
function tellFilm(text: Map<string, string>) {
    const files = text.get("files"), date = text.get("not-before");
    part("read-about").textContent = "";
    for (const [what, value] of [
        [_("Film:"), text.get("film")], [_("Cut:"), text.get("cut")],
        [_("Not before:"), date && day(date)], [_("Files:"), files && digits(files)],
    ])
        if (what && value) {
            const name = document.createElement("dt"), told = document.createElement("dd");
            name.textContent = what;
            told.append(bdi(value));
            part("read-about").append(name, told);
        }
}

async function wouldSign(text: Map<string, string>) {
    const kind = text.get("kind");
    show("read", () => {
        for (const one of ["release", "withdrawal", "objection"])
            part("read-" + one).hidden = kind !== one;
        tellFilm(text);
        part("read-digits").textContent = text.get("digits") || "";
        part("letter").textContent = text.get("text") || "";
    });
    return choose();
}

journeys.set("sign", async () => {
    await unlocked(true);
    let name = "";
    show("text");
    const text = await unlessWrong(async () => {
        const file = field("text-file").files;
        name = file && file[0] ? file[0].name : "";
        return attempt("page_read_text_request", await given());
    });
    show("voice");
    await unlessWrong(async () => attempt("page_check_signers", await given()));
    if (text.get("kind") === "list")
        await checkLetterOfList();
    await silentEnough();
    if (!await wouldSign(text)) {
        show("nothing", () => {
            put("nothing-what", said("unsigned"));
            put("nothing-why", said("unsigned-why"));
        });
        return;
    }
    const signed = await attempt("page_sign");
    const as = name.replace(/(.)\.txt$/, "$1") + "." + signed.get("number") + ".sig"; // TEXT-3
    field("signature-text").value = signed.get("signature") || "";
    show("signed", () => put("signed-as", said("named"), as));
    part("save-signature").onclick = () => save(signed.get("signature") || "", as);
});
