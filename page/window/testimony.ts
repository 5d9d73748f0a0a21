// SPDX-License-Identifier: GPL-3.0-or-later
//
// The window's part of the testimony screens. An upload would put a witness's photo into a
// temporary file, so the command reads each file where it is.

import { _ } from "../common/language";
import { big, heading } from "../ui/core/parts";
import { bytesOf } from "../ui/core/paths";
import { BACK } from "../ui/core/screen";
import { type TestimonyHost } from "../ui/testimony/host";
import { parcelsHost } from "./parcels";
import { publishHost } from "./publish";

export const testimonyHost: TestimonyHost = {
    checksTimestamps: true,
    async withPaths(files, use) {
        const folder = await parcelsHost.chooseSource(() => [heading(_("Where are these files?")),
            big(_("The browser does not say where they are, so choose their folder or disk."))]);
        return folder === BACK ? BACK : use(files.map((one) => folder + "/" + bytesOf(one.name)));
    },
    choosePrivatePlace: publishHost.choosePlace,
};
