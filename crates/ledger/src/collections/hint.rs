//! Prefetch hints. Unlike a read, a hint does not make the CPU wait for the memory.

const CACHE_LINE_BYTES: usize = 64;

/// The most bytes of one value that are loaded.
const HINT_BYTES_MAX: usize = 8 * CACHE_LINE_BYTES;

/// Starts to load a value into the CPU cache, or the beginning of a large one.
#[inline]
pub fn hint<T: ?Sized>(value: &T) {
    let start = core::ptr::from_ref(value).cast::<u8>();
    let offset = start.addr() % CACHE_LINE_BYTES;
    for at in (0..offset + size_of_val(value).min(HINT_BYTES_MAX)).step_by(CACHE_LINE_BYTES) {
        // Locality 0 loads the line into every level of the cache.
        branches::prefetch_read_data::<u8, 0>(start.wrapping_sub(offset).wrapping_add(at));
    }
}
