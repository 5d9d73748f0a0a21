// SPDX-License-Identifier: GPL-3.0-or-later
//
// The two steps by which the director reaches somebody: a message with a file, and the call in
// which they compare codes.

import { make } from "../../common/dom";
import { copy, save } from "../../common/hand_on";
import { _ } from "../../common/language";
import { type AnswerOf } from "../core/answers";
import { actions, back, button, form, submit } from "../core/controls";
import { host } from "../core/host";
import { problemOf } from "../core/messages";
import { big, folded, heading, sixNumbers, small, soft, warning } from "../core/parts";
import { bytesOf } from "../core/paths";
import { type Back, BACK, draw, question, type View, within } from "../core/screen";
import { say } from "../core/text";
import { appComparison } from "../people/app_comparison";
import { codeCheck, runForFile } from "../people/parts";
import { type SetupPerson } from "./answers";
import { openStep, type SetupStep, type StepCard } from "./rows";
import { changeSetup, peopleWithRole, reloadSetup, runSetup, type Setup } from "./setup";
import { restartSetup } from "./steps";

/** A person, or a friend who is asked to be a keeper. */
type Addressee = Pick<SetupPerson, "name" | "language"> &
    Partial<Pick<SetupPerson, "send" | "numbered_file_name">>;

async function writeMessage(setup: Setup, { name, send }: Addressee):
    Promise<AnswerOf<"setup-message"> & { blob?: Blob }> {
    const who = bytesOf(name), { trusteePage } = host.setup;
    if (trusteePage && send === "trustee-page")
        return { ...await runSetup(setup, "setup-message", { who }),
            blob: await within(trusteePage()) };
    // The user of the app has its file already, and attaches that.
    return !send || send === "kit" || (trusteePage && send === "app")
        ? runSetup(setup, "setup-message", { who })
        : runForFile("setup-file", { setup: setup.path, who }, { passphrase: setup.passphrase });
}

async function messageCard(setup: Setup, to: Addressee): Promise<StepCard> {
    const made = await writeMessage(setup, to), { blob } = made;
    const file = to.numbered_file_name ?? "";
    if (made.exit !== 0)
        return (done) => [problemOf(made),
            button("next", _("Try again"), () => done(reloadSetup), "main")];
    let copied = false, taken = false;
    const take = () => {
        copied = copy("message");
        if (blob && host.setup.maySave())
            save(new Blob([blob], { type: "application/octet-stream" }), file);
        taken ||= !blob || host.setup.maySave();
        draw();
    };
    const sent = () => changeSetup(setup, "setup-sent", { who: bytesOf(to.name) });
    return (done) => [
        soft(_("Safelight sends nothing itself. Use your messenger or your mail.")),
        make("textarea", { id: "message", readonly: "", rows: 6, lang: to.language,
            dir: ["fa", "ar"].includes(to.language) ? "rtl" : "ltr", "aria-label": _("Message") },
        made.message),
        to.send === "app" && !blob && big(say(_("Attach the file of this page: %s."), file)),
        to.send === "app" && appComparison(),
        to.send === "kit" && warning(
            _("Hand over the kit. Say its passphrase in a call; never write it in a message.")),
        blob && file.endsWith(".txt") && small(say(_("The file for %1$s is %2$s."), to.name, file)),
        blob && !host.setup.maySave() && warning(_("First, disconnect from the internet")),
        actions(button(blob ? "save" : "copy-message",
            blob ? _("Copy the message and save the file") : _("Copy the message"), take,
            taken ? "" : "main"),
        button("sent", _("I have sent it"), () => done(sent), taken ? "main" : "")),
        make("p", { role: "status" }, copied && [_("Copied. Paste it into your message."), " "],
            taken && blob && say(_("Attach %s from your Downloads folder."), file))];
}

export function sendStep(id: string, to: Addressee, title: View): SetupStep {
    return { id, icon: "mail", title, card: (setup) => messageCard(setup, to) };
}

async function codesDiffer(setup: Setup, person: SetupPerson) {
    if (await question<true | Back>("setup-differ", (done) => [heading(_("The codes differ")),
        big(say(_("Somebody may have replaced a file between you and %s."), person.name)),
        warning(_("Tell them to stop. Use another messenger for their next contact file.")),
        soft(_("If you may have misheard, go back and compare once more.")),
        actions(button("yes", _("They really differ"), () => done(true), "main"), back(done)),
    ]) === BACK)
        openStep(callStep(person))(setup);
    else if (await changeSetup(setup, "setup-differ", { who: bytesOf(person.name) }) &&
            setup.list.stage === "compromised")
        await restartSetup(setup);
}

/** One call follows another in the same place, so the box keeps a second click from confirming. */
function callCard(setup: Setup, person: SetupPerson): StepCard {
    const { list } = setup;
    const editors = person.role !== "trustee" ? [] : peopleWithRole(list, "editor")
        .filter((one) => one.confirmed && one.request_words);
    const confirm = () => changeSetup(setup, "setup-confirm", { who: bytesOf(person.name) });
    return (done) => form("call", () => done(confirm),
        big(_("Make sure that you know the voice. They open the file that you sent."), " ",
            _("Read them these numbers. Does their screen show the same?")),
        make("div", {}, small(_("The invitation")), sixNumbers(person)),
        editors.map((one) => make("div", {}, small(say(_("Then the request of %s"), one.name)),
            sixNumbers({ words: one.request_words, words_numbers: one.request_words_numbers }))),
        codeCheck("called", _("All numbers are the same")),
        actions(submit(_("Continue")),
            button("differ", _("The codes differ"), () => done(() => codesDiffer(setup, person)))),
        list.maker_words && folded(_("The code of your own key"),
            sixNumbers({ words: list.maker_words, words_numbers: list.maker_words_numbers })));
}

export function callStep(person: SetupPerson): SetupStep {
    return { id: "person-" + person.name, icon: "phone",
        title: () => say(_("Call %s"), person.name), card: (setup) => callCard(setup, person) };
}
