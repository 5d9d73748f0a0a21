// SPDX-License-Identifier: GPL-3.0-or-later
//
// Recognises footage by its extension. page/bundler.py fills in the program's own lists, from
// src/common/base/extensions.h.

declare const SL_EXTENSIONS_VIDEO: string, SL_EXTENSIONS_PROXY: string;
declare const SL_EXTENSIONS_SOUND: string, SL_EXTENSIONS_FRAME: string;

function endingIn(extensions: string) {
    return new RegExp(`\\.(${extensions})$`, "i");
}

export const VIDEO_FILE = endingIn(SL_EXTENSIONS_VIDEO);
export const PROXY_FILE = endingIn(SL_EXTENSIONS_PROXY);
export const SOUND_FILE = endingIn(SL_EXTENSIONS_SOUND);
export const FRAME_FILE = new RegExp(`\\d{5}\\.(${SL_EXTENSIONS_FRAME})$`, "i");
/** No camera writes these. */
export const PERSONAL_FILE =
    /\.(pdf|docx?|odt|rtf|pages|xlsx?|pptx?|fdx|prproj|drp|avp|fcpxml|zip)$/i;
