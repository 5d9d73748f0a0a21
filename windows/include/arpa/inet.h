/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Winsock declares all of this in one place.
 */
#pragma once

#include <sys/socket.h>
