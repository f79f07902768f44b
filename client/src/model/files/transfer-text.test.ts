import { expect, it } from "vitest";
import { plainName, describeTransfer } from "./transfer-text.ts";

it("a name reads as it is written", () => {
  expect(plainName("photo\u202egpj.exe")).toBe("photogpj.exe");
  expect(plainName("a\nb\u2066.txt")).toBe("ab.txt");
  expect(plainName("\u202e")).toBe("File");
  expect(plainName("שלום.pdf")).toBe("שלום.pdf");
});

it("says how far a file has come", () => {
  const transfer = { way: "in", bytes: 999_999, size: 4_000_000, stands: undefined } as const;
  expect(describeTransfer(transfer)).toBe("Downloading, 24 % of 4.0 MB");
  expect(describeTransfer({ ...transfer, way: "out", size: 0 })).toBe("Sending, 0 % of 0 bytes");
});
