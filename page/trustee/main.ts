// SPDX-License-Identifier: GPL-3.0-or-later
//
// Entry point of the trustee's page.

import "./screens";
import "./journeys";
import "./sign";
import "./clip";
