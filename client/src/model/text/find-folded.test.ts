import { expect, it } from "vitest";
import { findFolded } from "./find-folded.ts";

it.each([
  ["Meet at the café, don’t wait.", "cafe", ["café"]],
  ["Meet at the café, don’t wait.", "don't", ["don’t"]],
  ["My Re\u0301sume\u0301.", "Résumé", ["Re\u0301sume\u0301"]],
  ["😀 Straße, STRASSE", "strasse", ["Straße", "STRASSE"]],
  ["यह हिन्दी है", "हिंदी", ["हिन्दी"]],
  ["カレーの日", "かれー", ["カレー"]],
  ["наша сім'я", "сімʼя", ["сім'я"]],
  ["a.b (c) axb", "a.b (c)", ["a.b (c)"]],
  ["Maß", "s", []],
  ["한 하", "하", ["하"]],
  ["a\u00A0b", "a b", ["a\u00A0b"]],
  ["abc", "\u0301", []],
])(
  "searching %j for %j ignores case and accents, and never matches part of a character",
  (text, typed, matches) => {
    expect(Array.from(findFolded(text, typed), ([from, to]) => text.slice(from, to))).toEqual(
      matches,
    );
  },
);
