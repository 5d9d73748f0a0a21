// SPDX-License-Identifier: GPL-3.0-or-later
//
// The bundler includes an imported clip as its bytes.

declare module "*.mp4" {
    const bytes: Uint8Array;
    export default bytes;
}
