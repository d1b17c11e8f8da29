import DrillComponents
import Surveys

/// Finds the web sites behind a port, and drafts a probe for each with the status that it gives now.
struct SiteProbes {
    private(set) var probes: [(name: String, command: LabCommand)] = []
    /// The sites that have answered with an error.
    private(set) var gaps: [String] = []

    /// Prints the scheme of `$port`, and then each name for which it answers differently than for an unknown one.
    ///
    /// No server lists its sites. So each word in its settings is tried that looks like a host's name.
    private static let findNames = #"""
        set +e; shopt -s nullglob
        ask() { curl -ksL -m 3 --max-redirs 5 -o /dev/null -w "%{http_code}${3:-}" --connect-to "$2::$host:" "$1://$2:$port/"; }
        scheme=http plain=$(ask http "$host")
        if [[ $plain = 400 || $plain = 000 ]]; then
            said=$(curl -ksS -m 2 -o /dev/null "https://$host:$port/" 2>&1)
            # A server may refuse a handshake that names none of its sites.
            if [[ -z $said || $said = *alert* ]]; then scheme=https; elif [ "$plain" = 000 ]; then exit 0; fi
        fi
        echo $scheme
        settings() {
            for name in "$@"; do [ -z "$name" ] || find -L /etc/"$name" -type f -size -64k -exec cat {} +; done
            [[ $1 = docker* ]] || return
            docker ps --format '{{.Labels}}'
            docker ps --quiet --filter "publish=$port" | xargs -r docker inspect --format '{{range .Mounts}}{{println .Source}}{{end}}' |
                while read -r mount; do find -L "$mount" -maxdepth 3 -type f -size -64k | head -n 100 | xargs -rd '\n' cat; done
        }
        size=' %{size_download}'
        [ "$(ask $scheme x.invalid "$size")" = "$(ask $scheme x.invalid "$size")" ] || size=
        settings "$program" "$unit" 2>/dev/null | sed 's/#.*//' | grep -aoP '(?<![\w/.$-])(https?://)?\K([a-z0-9-]+\.)+[a-z]{2,}(?![\w.-])' |
            sort -u | head -n 100 | while read -r name; do
                [ "$(ask $scheme "$name" "$size")" = "$(ask $scheme "${name//[a-z]/x}" "$size")" ] || echo "$name"
            done; true
        """#

    /// The first probe is that of the port itself, if it answers without a site's name.
    init(of port: LabSurvey.Item, in lab: RunningLab) async throws {
        let isLocal = port.about["reach"] == "local"
        let (host, machine) = (isLocal ? "localhost" : port.place, isLocal ? port.place : nil)
        let unit = String(port.about["unit", default: ""].prefix { !"@.".contains($0) })
        let variables = [
            "host": host, "port": port.name, "program": port.about["program", default: ""], "unit": unit,
        ]
        let script = variables.map { "\($0)=\($1.asShellWord)\n" }.joined() + Self.findNames
        let found = (try? await lab.lines(of: LabCommand(script, on: port.place))) ?? []
        guard let scheme = found.first else { return }
        for site in [host] + found.dropFirst() {
            let url = "\(scheme)://\(site):\(port.name)/"
            let request =
                "-m 10 -o /dev/null -w %{http_code} "
                + (site == host ? "" : "--connect-to \(site)::\(host): ") + url
            // A redirect that leads out of the lab is the answer itself.
            for curl in ["curl -ksSL \(request)", "curl -ksS \(request)"] {
                guard
                    let status = (try? await lab.output(of: LabCommand(curl, on: machine))).flatMap({
                        Int($0)
                    })
                else { continue }
                if status < 500 {
                    let check = #"status=$(\#(curl)); echo "status $status"; test "$status" = \#(status)"#
                    probes.append(
                        (
                            site == host ? "port \(port.name) on \(port.place)" : site,
                            LabCommand(check, on: machine)
                        ))
                } else {
                    gaps.append("\(url) answers \(status), so it has no probe")
                }
                break
            }
        }
    }
}
