// SPDX-License-Identifier: GPL-3.0-or-later
//
// Recognises Android, where the app writes into no folder. Chrome there writes each file to its own
// cache, and then copies it to the disk. A clip would pass through the phone unencrypted, and an
// interrupted copy would leave half a file, which durable/in_place.c relies on never happening.

const { userAgent, platform } = navigator;

// With "Desktop site", the default on large tablets, the user agent claims Linux on a PC. The
// platform still names the processor, and only Android has a contact picker or content: addresses.
export const isAndroid = userAgent.includes("Android") || location.protocol === "content:" ||
    (userAgent.includes("Linux x86_64") &&
        (/^Linux (arm|aarch)/.test(platform) || "ContactsManager" in window));
