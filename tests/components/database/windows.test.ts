import fc from "fast-check";
import { windowsOf } from "../../../components/database/amazon-rds/windows";

test.each([
  ["Virginia", 0, -77.4, "07:00-07:59", "sun:09:00-sun:09:59"],
  ["Mumbai", 2, 72.9, "21:00-21:59", "tue:23:00-tue:23:59"],
  ["Tokyo", 3, 139.7, "17:00-17:59", "wed:19:00-wed:19:59"],
])("in %s it is night", (_, place, longitude, preferredBackupWindow, preferredMaintenanceWindow) => {
  expect(windowsOf({ place, longitude })).toEqual({ preferredBackupWindow, preferredMaintenanceWindow });
});

test("wherever seven regions are, no two are maintained on one day, and each is backed up at another hour", () =>
  fc.assert(
    fc.property(fc.array(fc.double({ min: -180, max: 180, noNaN: true }), { maxLength: 7 }), (longitudes) => {
      const windows = longitudes.map((longitude, place) => windowsOf({ place, longitude }));
      const daysOf = windows.map(({ preferredMaintenanceWindow }) => preferredMaintenanceWindow.split(":")[0]);
      expect(new Set(daysOf).size).toBe(longitudes.length);
      for (const { preferredBackupWindow, preferredMaintenanceWindow } of windows) {
        expect(preferredMaintenanceWindow).not.toContain(preferredBackupWindow.slice(0, 5));
        expect(preferredMaintenanceWindow).toMatch(/^(\w{3}):\d\d:00-\1:\d\d:59$/);
      }
    }),
  ));
