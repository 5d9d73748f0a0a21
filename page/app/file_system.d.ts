// SPDX-License-Identifier: GPL-3.0-or-later
//
// The parts of the File System Access API that TypeScript's own declarations lack.

interface FileSystemHandle {
    queryPermission(wanted: { mode: string }): Promise<PermissionState>;
    requestPermission(wanted: { mode: string }): Promise<PermissionState>;
}

interface FileSystemDirectoryHandle {
    values(): AsyncIterable<FileSystemDirectoryHandle | FileSystemFileHandle>;
}

interface DataTransferItem {
    getAsFileSystemHandle?(): Promise<FileSystemDirectoryHandle | FileSystemFileHandle | null>;
}

interface Window {
    showDirectoryPicker(wanted: { mode: string }): Promise<FileSystemDirectoryHandle>;
}
