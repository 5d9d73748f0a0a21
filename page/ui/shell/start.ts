// SPDX-License-Identifier: GPL-3.0-or-later
//
// Start, the screen before a key is open. It says nothing that would harm the owner if a stranger
// read it.

import { make, makeSvg } from "../../common/dom";
import { icon, type Icon } from "../../common/icons";
import { _, language, languages } from "../../common/language";
import { actions, button, choice } from "../core/controls";
import { host } from "../core/host";
import { goHome, goOutside, useChrome } from "../core/navigation";
import { openFilm } from "../core/open_key";
import { pageHead, small } from "../core/parts";
import { show } from "../core/screen";
import { languageName } from "../core/text";
import { world } from "../core/world";
import { eraseVolume } from "../erase/erase";
import { goToExchange } from "../exchange/exchange";
import { hasExchangeNews } from "../exchange/runs";
import { helpSomebody } from "../people/help";
import { showLostOrTaken } from "../people/lost";
import { startRaidPath } from "../raid/path";
import { continueSetup, hasSetup } from "../setup/setup";
import { startNewFilm } from "../setup/start";
import { brand, chooseLanguage, themeSwitch } from "./shell";

declare const SL_VERSION_TEXT: string; // page/bundler.py fills it in

function ridge(level: number, height: number, phase: number, opacity: number) {
    let outline = "M0 180";
    for (let x = 0; x <= 160; x++) {
        const wave = Math.sin(x / 41 + phase) + 0.45 * Math.sin(x / 17 + 3 * phase) +
            0.14 * Math.sin(x / 6 + phase);
        outline += `L${x} ${(level - height * wave).toFixed(2)}`;
    }
    return makeSvg("path", { d: outline + "V180z", opacity });
}

/** Takes the place of the side bar. */
export function hero() {
    const claim = (sign: Icon, text: string) => make("p", {}, icon(sign), text);
    return make("div hero", { id: "hero" },
        makeSvg("svg hills",
            { viewBox: "0 0 160 180", preserveAspectRatio: "none", "aria-hidden": "true" },
            ridge(112, 6, 1, 0.28), ridge(122, 7, 4, 0.45), ridge(132, 6, 2.4, 0.7),
            ridge(143, 3, 5.5, 1)),
        brand(), make("p motto", {}, _("Lose a disk."), make("br", {}), _("Keep the film.")),
        make("p", {}, _("Encrypted backups of your camera cards, spread over several disks.")),
        make("div three", {}, claim("lock", _("A lost disk shows no footage")),
            claim("disk", _("The other disks bring it all back")),
            claim("card", _("You know when a card is safe to format"))));
}

export function startView() {
    const writing = (journey: () => unknown) => () =>
        goOutside(host.canWrite ? journey : () => show("use-chrome", useChrome));
    const hasKey = world.keys.length > 0;
    return [
        make("div start-tools", {}, languages.map((code) => make("button tool", {
            type: "button", "data-does": "language-" + code, lang: code,
            "aria-pressed": String(code === language), onclick: () => chooseLanguage(code),
        }, languageName(code))), themeSwitch()),
        pageHead(_("Welcome")),
        hasSetup() && choice("continue-setup", "clock", _("Continue an unfinished setup"), "",
            writing(continueSetup), true),
        choice("new-film", "plus", _("Start a new film"),
            _("Four steps. Bring three disks, two USB sticks and a pen."), writing(startNewFilm),
            !hasKey && !hasSetup()),
        choice("open-film", "key", _("Open my film"),
            _("With your USB stick or your recovery phrase."), () => goOutside(openFilm),
            hasKey && !hasSetup()),
        choice("help", "mail", _("Somebody asked me to help"),
            _("Join a film, or answer a request."), writing(helpSomebody)),
        choice("exchange", "parcel", _("Send or open files"),
            hasExchangeNews() && _("Show the result"), () => goToExchange()),
        // A stranger may read this screen, so it does not speak of a raid.
        choice("raided", "shield", _("Our equipment is gone"),
            _("Get the film back, step by step."), startRaidPath),
        actions(
            button("erase", _("Erase a card or disk"), writing(() => eraseVolume().then(goHome)),
                "link"),
            host.testComputer && button("test-computer", _("Test this computer"),
                writing(host.testComputer), "link"),
            world.hasPractice && button("practice", _("No disks yet? Try it with sample footage"),
                host.openPractice, "link"),
            button("lost-or-taken", _("Lost or taken?"), () => goOutside(showLostOrTaken), "link")),
        make("div start-notes", {}, world.choosesDisks &&
            small(_("Use a private window, so that the browser's history does not show this page.")),
        small(make("bdi", {}, "Safelight " + SL_VERSION_TEXT), ". ",
            _("Not independently audited. Keep another copy of your footage.")))];
}

export function showStart() {
    show("start", startView);
}
