/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A piece of a gathered write.
 */
#pragma once

struct iovec {
    void *iov_base;
    size_t iov_len;
};
