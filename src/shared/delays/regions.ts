/**
 * Median round trips between regions of Azure, ms, over the 30 days up to 2 July 2026; the mean of both directions.
 *
 * Source: "Azure network round-trip latency statistics", Microsoft,
 * https://learn.microsoft.com/azure/networking/azure-network-latency (CC BY 4.0).
 */
const ROUND_TRIPS_MS: readonly (readonly [site: string, region: string, toThoseAbove: readonly number[]])[] =
  [
    ['us-east', 'East US', []],
    ['us-central', 'Central US', [31]],
    ['us-west', 'West US', [74, 46]],
    ['canada', 'Canada Central', [21, 29, 64]],
    ['sao-paulo', 'Brazil South', [121, 151, 173, 133]],
    ['ireland', 'North Europe', [74, 104, 137, 78, 175]],
    ['london', 'UK South', [80, 108, 144, 81, 182, 13]],
    ['paris', 'France Central', [90, 118, 146, 90, 191, 20, 11]],
    ['amsterdam', 'West Europe', [86, 115, 153, 92, 189, 19, 15, 16]],
    ['frankfurt', 'Germany West Central', [95, 122, 153, 99, 198, 27, 17, 12, 14]],
    ['sweden', 'Sweden Central', [100, 129, 161, 107, 203, 34, 31, 39, 30, 29]],
    ['south-africa', 'South Africa North', [220, 243, 275, 230, 322, 173, 163, 159, 169, 165, 189]],
    ['india', 'Central India', [204, 228, 225, 202, 307, 149, 137, 137, 140, 142, 162, 136]],
    ['singapore', 'Southeast Asia', [236, 199, 173, 224, 338, 176, 168, 162, 173, 168, 190, 181, 60]],
    ['tokyo', 'Japan East', [172, 137, 109, 157, 265, 229, 229, 228, 235, 235, 251, 248, 126, 73]],
    ['sydney', 'Australia East', [201, 180, 146, 201, 298, 265, 263, 258, 268, 267, 283, 272, 153, 96, 104]],
  ];

export interface Region {
  readonly site: string;
  /** Azure's name for the region, such as "East US". */
  readonly region: string;
}

export const REGIONS: readonly Region[] = ROUND_TRIPS_MS.map(([site, region]) => ({ site, region }));

/** Returns the built-in round trip between two regions in ms, or null if unknown. `US East` matches `us-east`. */
export function knownRoundTripMs(a: string, b: string): number | null {
  const [low = -1, high = -1] = [numberOf(a), numberOf(b)].toSorted((x, y) => x - y);
  return low === -1 ? null : (ROUND_TRIPS_MS[high]?.[2][low] ?? null);
}

function numberOf(site: string): number {
  const name = site.trim().toLowerCase().replaceAll(/\s+/g, '-');
  return ROUND_TRIPS_MS.findIndex(([known]) => known === name);
}

/** The window's round trip between unrecognised sites, which are assumed to be zones of one region. */
export const UNKNOWN_ROUND_TRIP_MS = 1;
