// SPDX-License-Identifier: GPL-3.0-or-later
//
// The browser's features that the app uses, and that TypeScript's own declarations lack.

type FileOrFolderHandle = FileSystemDirectoryHandle | FileSystemFileHandle;

interface FileSystemHandle {
    queryPermission(wanted: { mode: string }): Promise<PermissionState>;
    requestPermission(wanted: { mode: string }): Promise<PermissionState>;
}

interface FileSystemDirectoryHandle {
    [Symbol.asyncIterator](): AsyncIterableIterator<[string, FileOrFolderHandle]>;
    values(): AsyncIterableIterator<FileOrFolderHandle>;
    keys(): AsyncIterableIterator<string>;
}

interface FileSystemWritableFileStream extends WritableStream {
    write(data: Uint8Array | { type: "write", position: number, data: Uint8Array }): Promise<void>;
    truncate(size: number): Promise<void>;
}

interface FileSystemFileHandle {
    createWritable(how?: { keepExistingData: boolean }): Promise<FileSystemWritableFileStream>;
    move(folder: FileSystemDirectoryHandle, name: string): Promise<void>;
}

interface ReadableStream {
    getReader(how: { mode: "byob" }): ReadableStreamBYOBReader;
}

interface ArrayBuffer {
    transfer?(length: number): ArrayBuffer;
}

declare namespace WebAssembly {
    const Suspending: new (call: (...values: number[]) => Promise<number>) => () => number;
    function promising(entry: () => number): (...values: number[]) => Promise<number>;
}
