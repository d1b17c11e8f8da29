# Finds saved files for watch.sh. macOS has no command that waits for a file, and bash is too slow to poll thousands.
#
# saves.pl note FOLDER TOP      adds a repository's files, as they are now, to FOLDER/stamps
# saves.pl next FOLDER TOP...   waits up to a second for files that differ from FOLDER/stamps. If there are any, it lists
#                               them in FOLDER/save/written and FOLDER/save/removed, and writes FOLDER/stamps.new
use strict;
use warnings;
use File::Glob qw(bsd_glob);
use Storable qw(retrieve store);
use Time::HiRes qw(lstat sleep);

my ($step, $folder, @tops) = @ARGV;
my $known = -e "$folder/stamps" ? retrieve("$folder/stamps") : {};

# The same files as list_files in tree.sh.
sub list_files {
    my ($top) = @_;
    open(my $git, '-|', 'git', '-C', $top, qw(ls-files -z --cached --others --exclude-standard)) or die "git: $!\n";
    my @paths = map { "$top/$_" } split m{/?\0}, join '', <$git>;
    close $git or die "git cannot list the files of $top\n";
    return map { !-l $_ && -d _ && -e "$_/.git" ? list_files($_) : $_ } @paths;
}

# Git ignores the archives of a GitOps project's own images.
sub list_images { my ($top) = @_; return bsd_glob("\Q$top\E/drills/*/images/*.tar") }

# For each file, what a save changes: inode, mode, size and time.
sub stamps {
    my %stamps;
    for my $path (map { (list_files($_), list_images($_)) } @tops) {
        my @status = lstat $path or next;
        $stamps{$path} = "@status[1, 2, 7, 9]" if -l _ || -f _;
    }
    return \%stamps;
}

# Paths are written relative to the root folder, as tar wants them.
sub write_list {
    my ($name, @paths) = @_;
    open(my $list, '>', "$folder/save/$name") or die "$folder/save/$name: $!\n";
    print $list map { ".$_\0" } @paths;
    close $list or die "$folder/save/$name: $!\n";
}

sub written { my ($now) = @_; return grep { $now->{$_} ne ($known->{$_} // '') } keys %$now }
sub removed { my ($now) = @_; return grep { !exists $now->{$_} } keys %$known }

if ($step eq 'note') {
    store({%$known, %{stamps()}}, "$folder/stamps");
    exit;
}
for (1 .. 4) {
    sleep 0.2;
    my $now = stamps();
    next unless written($now) || removed($now);
    # Files that are saved together go together, and one that an editor moves away and writes again is not removed.
    sleep 0.05;
    $now = stamps();
    mkdir "$folder/save";
    write_list('written', written($now));
    write_list('removed', removed($now));
    store($now, "$folder/stamps.new");
    last;
}
