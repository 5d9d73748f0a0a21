// SPDX-License-Identifier: GPL-3.0-or-later
//
// Replaces the browser's dialogs for folders and files in practice. The user can choose only
// simulated disks, and nothing real comes in or goes out.

import { type Content, make } from "../../common/dom";
import { type Icon } from "../../common/icons";
import { _ } from "../../common/language";
import { button, choice } from "../../ui/core/controls";
import { pill, soft } from "../../ui/core/parts";
import { onLeave } from "../../ui/core/screen";
import { named } from "../../ui/core/text";
import { setDiskState, type SimulatedDisk, simulatedDisks } from "./disks";
import { simulatedHandle, simulatedList } from "./handles";

const DISK_ICONS: Record<SimulatedDisk["use"], Icon> =
    { card: "card", keeper: "disk", key: "stick", kit: "stick", spare: "folder" };

/** Resolves with the value that closes it, or with "" after Escape. */
function askInDialog(title: string, content: (close: (value: string) => void) => Content) {
    const dialog = make("dialog card practice-dialog", { "aria-label": title },
        pill(_("Practice"), "play", "act"), make("h2", {}, title),
        content((value) => dialog.close(value))) as HTMLDialogElement;
    document.body.append(dialog);
    dialog.showModal();
    onLeave(() => dialog.close());
    return new Promise<string>((resolve) => dialog.addEventListener("close", () => {
        dialog.remove();
        resolve(dialog.returnValue);
    }));
}

function purposeOf(disk: SimulatedDisk) {
    return { card: _("The sample card"), keeper: _("A disk that stores the film"),
        key: _("The USB stick with your key"), kit: _("The USB stick with the kit"),
        spare: _("A spare disk") }[disk.use];
}

/** Choosing a card or disk also plugs it in. */
function askSimulatedDisk() {
    const atHand = simulatedDisks.filter(({ state }) => state !== "away" && state !== "lost");
    return askInDialog(_("Choose one of the practice disks"), (close) => [
        make("div practice-disks", {}, atHand.map((disk) => choice("practice-" + disk.name,
            DISK_ICONS[disk.use], named(disk.name), purposeOf(disk), () => {
                setDiskState(disk, "connected");
                close(disk.name);
            }))),
        button("practice-close", _("Back"), () => close(""), "link")]);
}

function refuseRealFiles() {
    return askInDialog(_("Practice cannot open or save real files"), (close) => [
        soft(_("To work with your own film, leave practice.")),
        button("practice-close", _("Back"), () => close(""))]);
}

async function fillWithSimulatedDisk(input: HTMLInputElement) {
    const name = await askSimulatedDisk(), list = new DataTransfer();
    if (name === "")
        return;
    const files = simulatedList(name);
    files.forEach((file) => list.items.add(file));
    input.files = list.files;
    input.dispatchEvent(new Event("change"));
}

function takeClick(event: MouseEvent) {
    const { target } = event;
    if (!(target instanceof Element) || !target.closest("input[type=file], a[download]"))
        return;
    event.preventDefault();
    if (target instanceof HTMLInputElement && target.webkitdirectory)
        fillWithSimulatedDisk(target);
    else
        refuseRealFiles();
}

function refuseEvent(event: Event) {
    event.preventDefault();
    event.stopImmediatePropagation();
    refuseRealFiles();
}

export function replaceFileDialogs() {
    window.showDirectoryPicker = async () => {
        const name = await askSimulatedDisk();
        if (name === "")
            throw new DOMException("No disk was chosen.", "AbortError");
        return simulatedHandle(name);
    };
    window.addEventListener("click", takeClick, true);
    window.addEventListener("drop", refuseEvent, true);
    window.addEventListener("change", (event) => event.isTrusted &&
        event.target instanceof HTMLInputElement && event.target.type === "file" &&
        refuseEvent(event), true);
}
