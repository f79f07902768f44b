/** A personal setting: "keep", or empty to remove the metadata of attached photos and videos. */
export const photoLocationSetting = "photo-location";
