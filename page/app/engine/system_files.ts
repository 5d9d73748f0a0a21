// SPDX-License-Identifier: GPL-3.0-or-later
//
// The files that macOS and Windows leave on any disk, as in base/system_files.c and
// card/os_files.c.

/** A Mac puts one beside every file. */
export const SYSTEM_FILE = /^(\._|(\.DS_Store|\.apdisk|Thumbs\.db|desktop\.ini)$)/i;
/** Unlike a trash, these folders never hold a user's files. */
export const IN_SYSTEM_FOLDER = /^(\.Spotlight-V100|\.fseventsd|System Volume Information)\x2f/i;
/** No file of this size counts as the system's, whatever its name. */
export const CLIP_BYTES_MIN = 16 << 20;
