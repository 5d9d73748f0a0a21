/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Byte order on x86-64.
 */
#pragma once

#define le32toh(number) (number)
#define le64toh(number) (number)
#define htole32(number) (number)
#define htole64(number) (number)
#define be32toh         __builtin_bswap32
#define be64toh         __builtin_bswap64
#define htobe32         __builtin_bswap32
#define htobe64         __builtin_bswap64
