/// A file of four mebibytes, as a Longhorn replica has them: data, a hole, written zeros and another hole.
///
/// Space is reserved behind its end, so the space that it takes does not show that it has holes.
enum MixedFile {
    static func script(making path: String) -> String {
        """
        head -c 1M /dev/zero | tr '\\0' d >'\(path)'
        dd if=/dev/zero of='\(path)' bs=1M seek=2 count=1 status=none
        truncate --size 4M '\(path)'
        fallocate --keep-size --offset 4M --length 2M '\(path)'
        """
    }

    /// A Python program that prints what each mebibyte of a file begins with.
    static let describing = """
        import os, sys
        file = os.open(sys.argv[1], os.O_RDONLY)
        for at in range(0, os.fstat(file).st_size, 1 << 20):
            print("hole" if os.lseek(file, at, os.SEEK_HOLE) == at else os.pread(file, 1, at).hex())
        """

    /// What that program prints for this file.
    static let description = "64\nhole\n00\nhole\n"
}
