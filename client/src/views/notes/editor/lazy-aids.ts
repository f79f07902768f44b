/** The editing tools. They load together, once the editor shows the text. */
import { later } from "../../../ui/later.tsx";

const load = () => import("../aids/aids.tsx");
export const Aids = later(async () => (await load()).Aids);
export const BlockMenu = later(async () => (await load()).BlockMenu);
export const ColourPanel = later(async () => (await load()).ColourPanel);
export const LinkDialog = later(async () => (await load()).LinkDialog);
export const Outline = later(async () => (await load()).Outline);
