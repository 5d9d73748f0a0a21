// SPDX-License-Identifier: GPL-3.0-or-later
//
// The app's part of the parcels screens.

import { type ParcelsHost } from "../ui/parcels/host";

export const parcelsHost: ParcelsHost = {};
