/** @public */
export function isSupported(version: string): boolean;
/** @public */
export function findNode(): string;
