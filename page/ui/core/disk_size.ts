// SPDX-License-Identifier: GPL-3.0-or-later
//
// The size of a disk or card, as its label has it.

/** French labels say "Go" and "To". */
const SIZE = /^(\d{1,5}(?:\.\d{1,2})?)\s*([MGT])[BO]?$/i;
const UNITS = ["M", "G", "T"], DISK_BYTES_MAX = 100e12;

/** "4,000 GB" is refused, because its comma has two meanings. */
export function parseSize(text: string) {
    const latin = text.trim().replace(/[,\u066b]/, ".")
        .replace(/[\u0660-\u0669\u06f0-\u06f9]/g, (digit) => String(digit.charCodeAt(0) % 16));
    const [, number, unit = ""] = SIZE.exec(latin) ?? [];
    const bytes = Math.round(Number(number) * 1e6 * 1000 ** UNITS.indexOf(unit.toUpperCase()));
    return bytes > 0 && bytes <= DISK_BYTES_MAX ? bytes : undefined;
}

export function sizeText(bytes: number) {
    const unit = bytes % 1e12 === 0 ? 2 : bytes % 1e7 === 0 && bytes >= 1e9 ? 1 : 0;
    return `${bytes / 1e6 / 1000 ** unit} ${UNITS[unit]}B`;
}
