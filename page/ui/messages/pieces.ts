// SPDX-License-Identifier: GPL-3.0-or-later
//
// The sentences about files that are sent as encrypted pieces.

import { _ } from "../../common/language";
import { type Sentences } from "../core/messages";

export const PIECES_SENTENCES: Sentences = {
    "cannot-send": () =>
        [_("%s cannot be sent: it is only a link or a placeholder. Put the real file there, or move it away."), "file"],
    "same-name": () => [_("Two of the files are named %s. Rename one of them."), "file"],
    "source-changed": () =>
        [_("The files changed meanwhile. Close the programs that use them, and try again.")],
    "output-in-input": () => [_("Choose a place outside the folder that you are sending.")],
    "pieces-too-small": () => [_("That would make too many pieces. Choose larger pieces.")],
    "no-pieces": () => [_("This folder has no encrypted files. Their names end in “.age”.")],
    "piece-missing": () => [_("The piece %s is missing."), "file"],
    "piece-damaged": () =>
        [_("%s is damaged. Download it again, or ask the sender for that file."), "file"],
    "wrong-key": () =>
        [_("%s is not encrypted for this key. Use the key whose contact file the sender has."), "file"],
    "archive-invalid": () => [_("The content of the file is not valid. Ask the sender for a new one.")],
    "archive-unsafe": () => [_("It is not an ordinary file, or its name leads out of the folder.")],
};
