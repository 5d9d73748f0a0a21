/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * One buffer of a vectored read or write, as in preadv(2).
 */
#pragma once

struct iovec {
    void *iov_base;
    size_t iov_len;
};
