/** Photos and videos that name a place. Their pixels are readable text. */
const bytes = (text: string): Buffer<ArrayBuffer> => Buffer.from(text, "latin1");

const street = "12 Mill Lane";
const scan = "\xFF\xDA\0\x02pixels\xFF\xD9";

/** A JPEG with the place in its XMP, and again in the video of a motion photo. */
export function locatedPhoto(place: string = street): Buffer<ArrayBuffer> {
  const xmp = `http://ns.adobe.com/xap/1.0/\0<x Iptc4xmpCore:Location="${place}"/>`;
  const length = String.fromCharCode(0, xmp.length + 2);
  return bytes(`\xFF\xD8\xFF\xE1${length}${xmp}${scan}MotionPhoto_Data${place}`);
}

/** What a recipient gets of `locatedPhoto`. */
export const cleanedPhoto = bytes(`\xFF\xD8${scan}`);

/** An MP4 with the frames `<red>`, `<green>` and `<blue>`, whose edit list plays only the first. */
export const trimmedVideo = Buffer.concat([
  Buffer.from(
    "AAAAGGZ0eXBpc29tAAACAGlzb21tcDQxAAAAIm1kYXQAAAAAAAAAEDxyZWQ+PGdyZWVuPjxibHVlPgAAAqFtb292AAAAbG12aGQAAAAAAAAAAAAAAAAAAOEAAAHCAAABAAABAAAAAAAAAAAAAAAAAQAAAAAAAAAAAAAAAAAAAAEAAAAAAAAAAAAAAAAAAEAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAACAAACLXRyYWsAAABcdGtoZAAAAAMAAAAAAAAAAAAAAAEAAAAAAAHCAAAAAAAAAAAAAAAAAAAAAAAAAQAAAAAAAAAAAAAAAAAAAAEAAAAAAAAAAAAAAAAAAEAAAAAAEAAAABAAAAAAACRlZHRzAAAAHGVsc3QAAAAAAAAAAQABwgAAAAAAAAEAAAAAAaVtZGlhAAAAIG1kaGQAAAAAAAAAAAAAAAAAAOEAAAVGAFXEAAAAAAA3aGRscgAAAABtaGxydmlkZQAAAAAAAAAAAAAAAE1lZGlhYnVubnlWaWRlb0hhbmRsZXIAAAABRm1pbmYAAAAUdm1oZAAAAAEAAAAAAAAAAAAAACRkaW5mAAAAHGRyZWYAAAAAAAAAAQAAAAx1cmwgAAAAAQAAAQZzdGJsAAAAjnN0c2QAAAAAAAAAAQAAAH52cDA4AAAAAAAAAAEAAAAAAAAAAAAAAAAAAAAAABAAEABIAAAASAAAAAAAAAABEk1lZGlhYnVubnkgdjEuNjYuNwAAAAAAAAAAAAAAAAAAGP//AAAAFHZwY0MBAAAAAACCAQEBAAAAAAAUYnRydAAAAAAAAAA4AAAAGAAAABhzdHRzAAAAAAAAAAEAAAADAAHCAAAAABxzdHNjAAAAAAAAAAEAAAABAAAAAQAAAAEAAAAgc3RzegAAAAAAAAAAAAAAAwAAAAUAAAAHAAAABgAAABxzdGNvAAAAAAAAAAMAAAAoAAAALQAAADQ=",
    "base64",
  ),
  bytes(`\0\0\0\x14udta${street}`),
]);

/** An AVI video, from which no location can be removed. */
export const unsupportedVideo = bytes(`RIFF\0\0\0\0AVI ${street}`);
