/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The extensions of footage, for cards, cuts and searches. page/bundler.py gives the same lists to
 * the screens.
 */
#pragma once

#include <stdbool.h>

#define SL_EXTENSIONS_VIDEO                                                                        \
    "360|3g2|3gp|3gpp|asf|avi|braw|cine|crm|dif|divx|dv|f4v|flv|h264|h265|hevc|insv|m1v|m2p|m2t|"  \
    "m2ts|m2v|m4v|mcraw|mkv|mlv|mod|mov|mp4|mpe|mpeg|mpg|mqv|mts|mxf|nev|ogv|osv|qt|r3d|rm|rmvb|"  \
    "tod|ts|vob|vro|webm|wmv|zraw"
#define SL_EXTENSIONS_SOUND                                                                        \
    "aac|ac3|aif|aifc|aiff|amr|bwf|caf|flac|m4a|mka|mp2|mp3|oga|ogg|opus|rf64|w64|wav|wave|wma"
#define SL_EXTENSIONS_PROXY "lrf|lrv"
#define SL_EXTENSIONS_FRAME "ari|arx|dng|dpx|exr" /* a clip has one such file for each frame */

/* Ignores letter case. The extension has no dot. */
bool sl_extensions_include(const char *list, const char *extension);
