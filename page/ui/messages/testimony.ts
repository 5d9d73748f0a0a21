// SPDX-License-Identifier: GPL-3.0-or-later
//
// The sentences about testimony and consent.

import { _ } from "../../common/language";
import { type Sentences } from "../core/messages";

export const TESTIMONY_SENTENCES: Sentences = {
    "old-witness-page": () =>
        [_("This came from an old page, whose key may be stolen. Delete the file, and give the witness a new page.")],
    "testimony-locked": () =>
        [_("This key cannot read that testimony. Keep the file, and ask the witness which page they used.")],
    "testimony-unsearched": () =>
        [_("Safelight does not look inside archives and documents. If one holds a file from the witness's page, unpack it, and add that file.")],
    "bad-date": () => [_("That is not a date. Type the year, then the month and the day.")],
    "date-ambiguous": () => [_("That is not a date. Type the year, then the month and the day.")],
    "date-order": () => [_("The last day needs a date that is not after it.")],
    "date-in-future": () =>
        [_("That date is in the future. Years from 1300 to 1499 are solar, so convert a lunar date first.")],
    "witness-unheard": () =>
        [_("Ask the witness first. Until then, nobody may see this testimony.")],
    "review-exposed": () =>
        [_("The key of this testimony may be stolen. The thief can read your summary too.")],
    "consent-unconfirmed": () =>
        [_("This consent does not count yet, because your key is unconfirmed. Ask the administrator to confirm it.")],
    "no-consent": () => [_("No witness has allowed this reader to see a testimony.")],
    "testimony-held": () => [_("A testimony is left out until its consent is clear.")],
    "testimony-unread": () =>
        [_("Some testimonies are left out, because your key cannot read them.")],
    "addition-omitted": () =>
        [_("An addition that is not in this export may correct a testimony. Read it before you pass the export on.")],
    "withdrawal-may-be-missed": () =>
        [_("A witness may have withdrawn consent on a disk that could not be read. Ask the witnesses before you pass an export on.")],
    "timestamps-unchecked": () => [_("The export has timestamps that were not checked here.")],
    "timestamps-left-out": () => [_("Some timestamps are left out of this export.")],
    "export-reveals-count": () =>
        [_("The reader of this export can estimate how many other testimonies exist.")],
};
