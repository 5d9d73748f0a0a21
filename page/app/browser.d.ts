// SPDX-License-Identifier: GPL-3.0-or-later
//
// Like engine/browser.d.ts, for the features that a worker does not have.

/// <reference path="engine/browser.d.ts" />

interface DataTransferItem {
    getAsFileSystemHandle?(): Promise<FileOrFolderHandle | null>;
}

interface Window {
    showDirectoryPicker(wanted: { mode: string }): Promise<FileSystemDirectoryHandle>;
    DecompressionStream: new (format: string) => TransformStream<Uint8Array, Uint8Array>;
    trustedTypes?: {
        createPolicy<Rules>(name: string, rules: Rules): Rules;
    };
}
