export function isSupported(version: string): boolean;
export function findNode(): string;
