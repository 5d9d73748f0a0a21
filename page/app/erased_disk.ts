// SPDX-License-Identifier: GPL-3.0-or-later
//
// A page cannot see a disk's name or size, so only the user can tell an erased disk of the film
// from any other empty disk. Without that answer, the erased disk would count as one that is away.

import { make } from "../common/dom";
import { _ } from "../common/language";
import { actions, back, button } from "../ui/core/controls";
import { run } from "../ui/core/jobs";
import { type Key } from "../ui/core/keys";
import { problemOf } from "../ui/core/messages";
import { big, heading } from "../ui/core/parts";
import { type Back, BACK, moment, question } from "../ui/core/screen";
import { type ListedKeeper } from "../ui/core/status";
import { named } from "../ui/core/text";
import { markLost } from "../ui/keepers/keeper";
import { isServer } from "../ui/keepers/rows";
import { keeperListJob } from "./renamed_keepers";

/** A handle hides some Persian names, so a disk with a renamed folder may also look empty. */
export function erasedDiskQuestion(yes: () => unknown) {
    return make("div box stack", { id: "erased" },
        big(_("Is it one of the film's disks? If nobody renamed its folder, it was erased and must no longer be counted.")),
        actions(button("erased", _("Yes, it is one of the film's disks"), yes)));
}

export async function askWhichDiskWasErased(key: Key) {
    moment();
    const answer = await run(keeperListJob(key), {}, key);
    const away = answer.keepers?.filter((one) => one.away && !one.lost && !isServer(one));
    const keeper = await question<ListedKeeper | Back>("erased-disk", (done) => [
        heading(_("Which disk was erased?")),
        away ? big(away.length > 0 ? _("Read the name on its label.")
            : _("None of the film's disks is missing.")) : problemOf(answer),
        actions(away?.map((one) => button("erased-" + one.name, named(one.name), () => done(one)))),
        back(done)]);
    if (keeper !== BACK)
        await markLost(key, keeper);
}
