-- HAProxy cannot ask another proxy for a tunnel. These two actions add the request, and take the answer away again.

core.register_action("ask", { "tcp-req" }, function(txn)
    local target = txn:get_var("txn.name") .. ":" .. txn.f:dst_port()
    txn.req:prepend("CONNECT " .. target .. " HTTP/1.0\r\n\r\n")
end)

core.register_action("take_answer", { "tcp-res" }, function(txn)
    local line = txn.res:line()
    if not (line or ""):find("^HTTP/1%.%d 200 ") then return act.ABORT end
    while line and line ~= "" do
        txn.res:remove(0, #line)
        if line == "\r\n" then return end
        line = txn.res:line()
    end
    return act.ABORT
end)
