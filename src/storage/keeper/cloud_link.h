/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Recognises links to cloud drives and upload pages. They cannot be keepers, but can carry parcels.
 */
#pragma once

#include "net/net.h"

/* Looks only at the host and the path, and makes no connection. */
bool sl_cloud_link_is_file_sharing_url(const struct sl_net_url *url);
