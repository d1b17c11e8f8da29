import CCurl

/// All libcurl options that isolate a transfer, in one place.
extension CurlTransfer {
    /// Sets everything that keeps the transfer on the Unix socket; false when libcurl refused any of it.
    func confine(_ exchange: CurlExchange) -> Bool {
        let target = Unmanaged.passUnretained(exchange).toOpaque()
        var codes = [
            ccurl_set_sink(handle, CURLOPT_WRITEFUNCTION, CurlExchange.takeBody),
            ccurl_set_pointer(handle, CURLOPT_WRITEDATA, target),
            ccurl_set_sink(handle, CURLOPT_HEADERFUNCTION, CurlExchange.takeHeader),
            ccurl_set_pointer(handle, CURLOPT_HEADERDATA, target),
            ccurl_set_progress(handle, CurlExchange.goOn),
            ccurl_set_pointer(handle, CURLOPT_XFERINFODATA, target),
            ccurl_set_long(handle, CURLOPT_NOPROGRESS, 0),
            ccurl_set_long(handle, CURLOPT_FOLLOWLOCATION, wall.has(.redirects) ? 0 : 1),
            // An empty string means no proxy. If it were unset, libcurl would take the proxy from the environment.
            ccurl_set_string(handle, CURLOPT_PROXY, ""),
            ccurl_set_string(handle, CURLOPT_NOPROXY, "*"),
            ccurl_set_long(handle, CURLOPT_DISALLOW_USERNAME_IN_URL, 1),
            ccurl_set_long(handle, CURLOPT_NETRC, 0),
            ccurl_set_long(handle, CURLOPT_NOSIGNAL, 1),
            ccurl_set_long(handle, CURLOPT_SSL_VERIFYPEER, 1),
            ccurl_set_long(handle, CURLOPT_SSL_VERIFYHOST, 2),
            ccurl_set_pointer(handle, CURLOPT_CAPATH, nil),
        ]
        if wall.has(.schemes) {
            codes.append(ccurl_set_string(handle, CURLOPT_PROTOCOLS_STR, "http,https"))
        }
        if wall.has(.unixSockets) {
            codes += [
                ccurl_set_opensocket(handle, CurlExchange.openSocket),
                ccurl_set_pointer(handle, CURLOPT_OPENSOCKETDATA, target),
            ]
            if let held { codes.append(ccurl_set_string(handle, CURLOPT_UNIX_SOCKET_PATH, held.path)) }
        }
        codes.append(ccurl_set_pointer(handle, CURLOPT_CAINFO, nil))
        if let authority {
            codes.append(ccurl_set_copied_blob(handle, CURLOPT_CAINFO_BLOB, authority, authority.count))
        }
        return codes.allSatisfy { $0 == CURLE_OK }
    }
}
