export { changeKind, updateKind } from "@skein/shared/device/operation-kinds.ts";
