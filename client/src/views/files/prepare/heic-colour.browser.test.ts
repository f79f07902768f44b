import { expect, it } from "vitest";
import { drawScaled } from "../../../model/files/canvas.ts";
import { withColourProfile } from "./heic-colour.ts";

/** 64 by 64 pixels with a Display P3 profile, made with `heif-enc`. The upper half is (200, 60, 50). */
const photo =
  "AAAAHGZ0eXBoZWljAAAAAG1pZjFoZWljbWlhZgAAApdtZXRhAAAAAAAAACFoZGxyAAAAAAAAAABwaWN0AAAAAAAAAAAAAAAAAAAAAA5waXRtAAAAAAABAAAAImlsb2MAAAAAREAAAQABAAAAAAK7AAEAAAAAAAAAmwAAACNpaW5mAAAAAAABAAAAFWluZmUCAAAAAAEAAGh2YzEAAAACF2lwcnAAAAH4aXBjbwAAAHhodmNDAQNwAAAAAAAAAAAAHvAA/P34+AAADwMgAAEAGEABDAH//wNwAAADAJAAAAMAAAMAHroCQCEAAQArQgEBA3AAAAMAkAAAAwAAAwAeoCCBBZbqSSmubgQEDAgAAAMACAAAAwAIQCIAAQAHRAHBcrAiQAAAABRpc3BlAAAAAAAAAEAAAABAAAABVGNvbHJwcm9mAAABSAAAAAAEAAAAbW50clJHQiBYWVogAAAAAAAAAAAAAAAAYWNzcAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAPbWAAEAAAAA0y0AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAHd3RwdAAAANgAAAAUclhZWgAAAOwAAAAUZ1hZWgAAAQAAAAAUYlhZWgAAARQAAAAUclRSQwAAASgAAAAgZ1RSQwAAASgAAAAgYlRSQwAAASgAAAAgWFlaIAAAAAAAAPbWAAEAAAAA0y1YWVogAAAAAAAAg94AAD2/////uFhZWiAAAAAAAABKwQAAsTQAAAq6WFlaIAAAAAAAACg4AAARDQAAyLtwYXJhAAAAAAADAAAAAmZmAADypwAADVkAABPQAAAKWwAAABBwaXhpAAAAAAMICAgAAAAXaXBtYQAAAAAAAAABAAEEgQKDhAAAAKNtZGF0AAAAlygBrwY4Wvz9N/OXv//+qRvof4yCqr4N1l/yopTI/VI3//woyJaq71OP+O1j/96MddrGVEDnBRjPyU1QOpRqaum2QNys+QfXn7rM7cSFzNfoZrXYAuahp+8gLJ0j+xRLp5fLM5736plWnaEzZK0a2QxEcfStxr1CkUQyzenuzRvWIrvGmc5mBR3wmuMdsl3TekFlzzMx3/w=";

it("applies a HEIC photo's colour profile", async () => {
  const file = new Blob([Uint8Array.from(atob(photo), (character) => character.charCodeAt(0))]);
  const decoded = new ImageData(64, 64);
  for (let at = 0; at < 64 * 32; at++) decoded.data.set([200, 60, 50, 255], 4 * at);
  const { data } = drawScaled(await withColourProfile(decoded, file), 1).getImageData(8, 8, 1, 1);
  // The same colour in sRGB, to within 5.
  const expected = [217, 42, 39, 255].map((value): unknown => expect.closeTo(value, -1));
  expect([...data]).toEqual(expected);
});
