web-messages-turn-on = Turn messages on
web-messages-turn-off = Turn messages off
web-messages-offer =
    { $count ->
        [one] One patient can receive a message instead of a call.
       *[other] { $count } patients can receive a message instead of a call.
    }
