/** Opens the browser's picker. `onPicked` is not called if nothing is chosen. */
export function pickFiles(isFolder: boolean, onPicked: (files: File[]) => unknown): void {
  const field = document.createElement("input");
  Object.assign(field, { type: "file", multiple: true, webkitdirectory: isFolder });
  field.addEventListener("change", () => {
    if (field.files?.length) onPicked([...field.files]);
  });
  field.click();
}
