import { expect, it } from "vitest";
import { messageDirection } from "./message-direction.ts";

it.each([
  ["@Jürgen (IT) نعم، من OBI غدًا!", "rtl"],
  ["@أحمد علي, @Jürgen (IT): 3 Säcke?", "ltr"],
  ["@أحمد علي", "auto"],
  ["نعم", "auto"],
  ["OK سأحضر غدًا إن شاء الله!", "rtl"],
  ["We say مرحبا here", "auto"],
  ["Hello\nسأحضر غدًا إن شاء الله", "auto"],
])("the text direction of %s is %s", (text, direction) => {
  expect(messageDirection(text, () => ["Jürgen (IT)", "أحمد علي"])).toBe(direction);
});
