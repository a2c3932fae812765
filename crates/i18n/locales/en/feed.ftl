feed-end-excluded = the first day without coverage (a column last_day includes its date)
feed-same-start = the person has several lines that start on the same day but differ; the last one is used
feed-gap = the person's coverage stops on { $until } and resumes on { $resumes }; only the first period is stored, so send the file again when it ends
