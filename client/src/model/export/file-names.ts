/**
 * Returns a function that turns titles into file names that are valid on every system. Names are
 * unique within a folder, ignoring case.
 */
export function fileNames(): (title: string, folder?: string, ending?: string) => string {
  const given = new Set<string>();
  /** The last number that each name got, because thousands of rows can share a title. */
  const numbers = new Map<string, number>();
  return (title, folder = "", ending = "") => {
    const plain = title
      .toWellFormed()
      .replaceAll(/\p{Bidi_Control}/gu, "")
      .replaceAll(/[\p{Cc}<>:"/\\|?*]/gu, " ")
      .replaceAll(/\s+/gu, " ")
      .replaceAll(/^[. ]+|[. ]+$/gu, "");
    const short = Array.from(plain)
      .slice(0, nameCharsMax)
      .join("")
      .replace(/[. ]+$/u, "");
    // Untranslated: exports are the same in every language.
    const base = short === "" ? "Untitled" : short.replace(windowsDevice, "$&_");
    const wanted = `${folder}/${base}${ending}`;
    for (let number = numbers.get(wanted) ?? 1; ; number++) {
      const name = `${number === 1 ? base : `${base} ${number}`}${ending}`;
      const key = `${folder}/${name}`.normalize("NFC").toLowerCase();
      if (given.has(key)) continue;
      given.add(key);
      numbers.set(wanted, number);
      return name;
    }
  };
}

/** Windows reserves these names whatever extension follows. */
const windowsDevice = /^(?:con|conin\$|conout\$|prn|aux|nul|(?:com|lpt)[\d¹²³])(?= ?\.|$)/iu;

/**
 * A character takes up to four bytes, and a name may have 255 including its number and extension.
 */
const nameCharsMax = 56;

/** Splits "photo.png" into its stem and extension. */
export function splitName(name: string): readonly [title: string, ending: string] {
  const ending = /(?<=[^.])\.[a-z\d]{1,10}$/iu.exec(name)?.[0] ?? "";
  return [name.slice(0, name.length - ending.length), ending];
}
