/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The request for a terminal's size.
 */
#pragma once

#define TIOCGWINSZ 0x5413

struct winsize {
    unsigned short ws_row, ws_col;
};

int ioctl(int fd, unsigned long request, struct winsize *ret);
